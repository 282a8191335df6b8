package dev.metallbj.lab.demo;

import dev.metallbj.lab.Lab;

/** Shows node failures and node maintenance while a client continuously uses a Service. */
final class FailoverAct implements Act {
    private final StepRunner runner;

    FailoverAct(StepRunner runner) {
        this.runner = runner;
    }

    @Override
    public String title() {
        return "ACT 3  Failover: gossip detects a failed node, and another node takes over";
    }

    @Override
    public Lab.Builder cluster() {
        return Lab.builder().nodes(3).namespace(DnsServer.OPERATOR);
    }

    @Override
    public void play(DemoCluster demo) {
        try (ServiceProbe probe = DnsServer.start(runner, demo)) {
            new MeasuredFailover(runner, demo, probe).play();
            new RepeatedUnplug(runner, demo, probe).play();
            NodeMaintenance outOfService = new NodeMaintenance(runner, demo, probe);
            outOfService.replaceSpeaker();
            outOfService.drain();
        }
    }
}
