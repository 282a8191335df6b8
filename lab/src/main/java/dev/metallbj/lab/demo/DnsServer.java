package dev.metallbj.lab.demo;

import dev.metallbj.lab.node.LabNode;

/** Sets up the Service in {@code lab/manifests/dns-server} and a client that uses it continuously. */
final class DnsServer {
    static final String OPERATOR = "metallb-system";

    private static final String APP_NAMESPACE = "default";
    private static final String DNS = "dns";

    private final StepRunner runner;

    private DnsServer(StepRunner runner) {
        this.runner = runner;
    }

    /** Starts the components and waits until the Service is announced, as two demo steps. */
    static ServiceProbe start(StepRunner runner, DemoCluster demo) {
        DnsServer server = new DnsServer(runner);
        server.start(demo);
        return new ServiceProbe(demo, APP_NAMESPACE, server.visit(demo));
    }

    private void start(DemoCluster demo) {
        runner.step("Start the controller and speakers, and apply the dns-server manifests", () -> {
            demo.startComponents();
            demo.apply(OPERATOR, "dns-server/ipaddresspool.yaml");
            demo.apply(OPERATOR, "dns-server/l2advertisement.yaml");
            demo.apply(APP_NAMESPACE, "dns-server/service.yaml");
            demo.setEndpoints(APP_NAMESPACE, DNS, demo.lab().nodes().toArray(LabNode[]::new));
            demo.awaitReady();
            return "all components are ready; each speaker reports "
                    + demo.lab().nodes().size() + " live members";
        });
    }

    private ConnectionResult visit(DemoCluster demo) {
        return runner.step(
                "One of the three speakers announces Service " + DNS,
                () -> {
                    ConnectionResult.Target dns = demo.awaitTarget(APP_NAMESPACE, DNS);
                    return demo.visitUdp(dns);
                },
                visit ->
                        visit.target().ip() + " is announced by " + visit.node().name());
    }
}
