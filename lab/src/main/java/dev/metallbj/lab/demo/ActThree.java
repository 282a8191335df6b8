package dev.metallbj.lab.demo;

import dev.metallbj.lab.Lab;

/** Shows node failures and node maintenance while a client continuously uses a Service. */
final class ActThree implements Act {
    private final Story story;

    ActThree(Story story) {
        this.story = story;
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
    public void play(Stage stage) {
        try (User user = DnsServer.start(story, stage)) {
            new MeasuredFailover(story, stage, user).play();
            new PulledCable(story, stage, user).play();
            OutOfService outOfService = new OutOfService(story, stage, user);
            outOfService.replaceSpeaker();
            outOfService.drain();
        }
    }
}
