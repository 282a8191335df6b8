package dev.metallbj.lab.router;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.network.Host;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs ExaBGP with the first node as its only neighbor. ExaBGP has no routing table, so this class replays the messages
 * that it has received.
 */
public final class ExaBgp extends Router {
    public ExaBgp(Lab lab, Host host) {
        super(lab.processes(), host, "exabgp.conf");
    }

    @Override
    void launch(String configuration) {
        // The shell must keep running, because ExaBGP exits when the receiver's output is closed.
        String receiver = "/bin/sh " + write("received.sh", "cat >> " + write("received.json", "") + "\nexit\n");
        daemon(
                "exabgp",
                "env",
                "exabgp.daemon.user=root",
                "exabgp.tcp.bind=" + address(),
                "exabgp.api.cli=false",
                "exabgp",
                write("exabgp.conf", configuration.replace("RECEIVER", receiver)));
    }

    @Override
    public Set<ReceivedRoute> routes(String prefix) {
        Set<ReceivedRoute> routes = Set.of();
        String text = read(directory().resolve("received.json"));
        for (String line : text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
            JsonNode neighbor = json(line).path("neighbor");
            JsonNode update = neighbor.at("/message/update");
            if (neighbor.path("state").asText().equals("down")
                    || update.path("withdraw").findValuesAsText("nlri").contains(prefix)) {
                routes = Set.of();
            }
            for (var byHop :
                    update.path("announce").path(family(prefix) + " unicast").properties()) {
                if (byHop.getValue().findValuesAsText("nlri").contains(prefix)
                        && !byHop.getKey().startsWith("fe80")) {
                    routes = Set.of(route(byHop.getKey(), update.path("attribute")));
                }
            }
        }
        return routes;
    }

    private static ReceivedRoute route(String nextHop, JsonNode attributes) {
        return new ReceivedRoute(
                nextHop,
                joined(attributes.path("as-path"), " "),
                attributes.path("local-preference").asLong(100),
                Stream.of("community", "large-community")
                        .flatMap(kind -> attributes.path(kind).valueStream())
                        .map(one -> joined(one, ":"))
                        .collect(Collectors.toSet()));
    }
}
