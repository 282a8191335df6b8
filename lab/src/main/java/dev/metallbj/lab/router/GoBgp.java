package dev.metallbj.lab.router;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.network.Host;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/** Runs GoBGP, which keeps a routing table but does not forward packets. */
public final class GoBgp extends Router {
    public GoBgp(Lab lab, Host host) {
        super(lab.processes(), host, "gobgp.toml");
    }

    @Override
    void launch(String configuration) {
        daemon(
                "gobgpd",
                "gobgpd",
                "-f",
                write("gobgp.toml", configuration),
                "--api-hosts",
                "127.0.0.1:50051",
                "--pprof-disable");
    }

    @Override
    public Set<ReceivedRoute> routes(String prefix) {
        return json(run("gobgp", "global", "rib", "-a", family(prefix), "-j"))
                .path(prefix)
                .valueStream()
                .map(GoBgp::route)
                .collect(Collectors.toSet());
    }

    private static ReceivedRoute route(JsonNode path) {
        Set<String> communities = new HashSet<>();
        attribute(path, 8)
                .path("communities")
                .forEach(one -> communities.add((one.asLong() >> 16) + ":" + (one.asLong() & 0xffff)));
        attribute(path, 32).path("value").forEach(one -> communities.add(joined(one, ":")));
        return new ReceivedRoute(
                path.findPath("nexthop").asText(),
                joined(path.findPath("asns"), " "),
                attribute(path, 5).path("value").asLong(100),
                communities);
    }

    private static JsonNode attribute(JsonNode path, int type) {
        return path.path("attrs")
                .valueStream()
                .filter(one -> one.path("type").asInt() == type)
                .findFirst()
                .orElse(MissingNode.getInstance());
    }
}
