package dev.metallbj.lab.router;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.process.Processes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs FRR with BFD and with zebra, which installs the routes in the kernel. */
public final class Frr extends Router {
    /** The BGP guide's line that enables BFD for all neighbors. */
    public static final String BFD = " neighbor nodes bfd 3 100 100\n";

    /** Hides two directories: killed daemons leave files in one, and FRR 8's bfdd has a socket in the other. */
    private static final String PRIVATE_TMP_SCRIPT =
            "set -e; for d in /var/tmp/frr /run/frr; do mkdir -p $d; mount -t tmpfs frr $d; done; exec \"$@\"";

    public Frr(Lab lab, Host host) {
        this(lab.processes(), host);
    }

    public Frr(Processes processes, Host host) {
        super(processes, host, "frr.conf");
    }

    /** Starts the router with BFD for all neighbors. FRR 10.3 then accepts only BGPPeers that have a BFD profile. */
    public void startWithBfd() {
        startWithBfd(UnaryOperator.identity());
    }

    /** Like {@link #startWithBfd()}, with an edited configuration. */
    public void startWithBfd(UnaryOperator<String> edit) {
        start(text -> edit.apply(text + BFD));
    }

    @Override
    void launch(String configuration) {
        launch("zebra", "");
        launch("bfdd", "");
        launch("bgpd", configuration);
    }

    private void launch(String name, String configuration) {
        List<String> argv = new ArrayList<>(List.of("sh", "-c", PRIVATE_TMP_SCRIPT, name, "/usr/lib/frr/" + name));
        argv.addAll(List.of("-u", "root", "-g", "frrvty", "-P", "0", "--log", "stdout"));
        argv.addAll(List.of("-f", write(name + ".conf", configuration), "-i", file(name + ".pid")));
        argv.addAll(List.of("-z", file("zserv.api"), "--vty_socket", directory().toString()));
        daemon(name, argv.toArray(String[]::new));
        await(() -> run("ss", "-Hlx").contains(name + ".vty"));
    }

    /** Returns the output of these vtysh commands. */
    public String vtysh(String... commands) {
        return Commands.run("vtysh", "--vty_socket", directory().toString(), "-c", String.join("\n", commands));
    }

    /** Changes the running configuration below {@code router bgp}. */
    public void configure(String... lines) {
        vtysh("configure terminal", "router bgp", String.join("\n", lines));
    }

    /** Returns the output of {@code show WHAT json}. */
    public JsonNode show(String what) {
        return json(vtysh("show " + what + " json"));
    }

    /** Returns the number of BFD sessions that are up. */
    public long bfdSessionsUp() {
        return show("bfd peers")
                .valueStream()
                .filter(peer -> peer.path("status").asText().equals("up"))
                .count();
    }

    @Override
    public Set<ReceivedRoute> routes(String prefix) {
        return show("bgp " + family(prefix) + " unicast " + prefix)
                .path("paths")
                .valueStream()
                .map(path -> new ReceivedRoute(
                        path.at("/nexthops/0/ip").asText(),
                        joined(path.at("/aspath/segments/0/list"), " "),
                        path.path("locPrf").asLong(100),
                        Stream.of("/community/list", "/largeCommunity/list")
                                .flatMap(list -> path.at(list).valueStream())
                                .map(one -> one.asText().replace("gracefulShutdown", "65535:0"))
                                .collect(Collectors.toSet())))
                .collect(Collectors.toSet());
    }
}
