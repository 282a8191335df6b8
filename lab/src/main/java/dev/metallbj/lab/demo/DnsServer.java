package dev.metallbj.lab.demo;

import dev.metallbj.lab.node.Node;

/** Sets up the Service in {@code lab/manifests/dns-server} and a client that uses it continuously. */
final class DnsServer {
    static final String OPERATOR = "metallb-system";

    private static final String APP_NAMESPACE = "default";
    private static final String DNS = "dns";

    private final Story story;

    private DnsServer(Story story) {
        this.story = story;
    }

    /** Starts the components and waits until the Service is announced, as two demo steps. */
    static User start(Story story, Stage stage) {
        DnsServer server = new DnsServer(story);
        server.start(stage);
        return new User(stage, APP_NAMESPACE, server.visit(stage));
    }

    private void start(Stage stage) {
        story.step("Start the controller and speakers, and apply the dns-server manifests", () -> {
            stage.startPrograms();
            stage.apply("dns-server/ipaddresspool.yaml", OPERATOR);
            stage.apply("dns-server/l2advertisement.yaml", OPERATOR);
            stage.apply("dns-server/service.yaml", APP_NAMESPACE);
            stage.setEndpoints(APP_NAMESPACE, DNS, stage.lab().nodes().toArray(Node[]::new));
            stage.awaitReady();
            return "all components are ready; each speaker reports "
                    + stage.lab().nodes().size() + " live members";
        });
    }

    private Visit visit(Stage stage) {
        return story.step(
                "One of the three speakers announces Service " + DNS,
                () -> {
                    Visit.Target dns = stage.awaitAddress(APP_NAMESPACE, DNS);
                    return stage.visitUdp(dns);
                },
                visit ->
                        visit.target().ip() + " is announced by " + visit.node().name());
    }
}
