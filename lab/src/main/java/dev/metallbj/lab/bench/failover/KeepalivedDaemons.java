package dev.metallbj.lab.bench.failover;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.ProbedCluster;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.process.Child;
import dev.metallbj.lab.process.Command;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * keepalived on each node of a lab, which moves the probed IP with VRRP (RFC 9568). As with the speakers, a node that
 * returns does not take the IP back. Used by one thread.
 */
final class KeepalivedDaemons implements NodeDaemons {
    /** keepalived's default time between two advertisements. */
    static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(1);

    private static final Duration SETTLE_TIME = Duration.ofSeconds(2);
    private static final int HIGHEST_PRIORITY = 220;

    /** Priorities that are close together make two backups take over at once. This one suits up to three nodes. */
    private static final int PRIORITY_STEP = 100;

    private final Lab lab;
    private final Duration interval;
    private final Map<LabNode, Child> daemons = new HashMap<>();

    /** @param interval the time between two advertisements, a multiple of 10 ms */
    KeepalivedDaemons(Lab lab, Duration interval) {
        this.lab = lab;
        this.interval = interval;
    }

    @Override
    public void start(LabNode node) {
        Path configuration = lab.run().directory().resolve("keepalived-" + node.name() + ".conf");
        try {
            Files.writeString(configuration, configuration(node));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + configuration, e);
        }
        List<String> argv = List.of(
                "keepalived",
                "--dont-fork",
                "--log-console",
                "--no-syslog",
                "--vrrp",
                "--use-file=" + configuration,
                "--pid=" + configuration + ".pid",
                "--vrrp_pid=" + configuration + ".vrrp.pid");
        Child daemon = lab.processes()
                .start(Command.of("keepalived-" + node.name(), argv)
                        .in(node.host().namespace()));
        daemons.put(node, daemon);
        Await.require(
                Duration.ofMillis(50),
                ProbedCluster.RECOVERY_TIMEOUT,
                () -> daemon.logTail(50).contains("Entering BACKUP STATE"),
                () -> daemon + " has not started:\n" + daemon.logTail(20));
    }

    private String configuration(LabNode node) {
        String peers = lab.nodes().stream()
                .filter(other -> !other.equals(node))
                .map(other -> other.addresses().ip())
                .collect(Collectors.joining("\n"));
        return """
                vrrp_instance probed {
                    version 3
                    state BACKUP
                    nopreempt
                    interface %s
                    virtual_router_id 1
                    priority %d
                    advert_int %s
                    unicast_src_ip %s
                    unicast_peer {
                %s
                    }
                    virtual_ipaddress {
                        %s
                    }
                }
                """.formatted(
                        node.host().port().interfaceName(),
                        HIGHEST_PRIORITY - PRIORITY_STEP * lab.nodes().indexOf(node),
                        interval.toMillis() / 1e3,
                        node.addresses().ip(),
                        peers,
                        ProbedCluster.IP);
    }

    /** Does nothing, because keepalived has to remove the IP, which a loss of power would do. */
    @Override
    public void pause(LabNode node) {}

    @Override
    public void stop(LabNode node) {
        Objects.requireNonNull(daemons.get(node)).stop(ProbedCluster.RECOVERY_TIMEOUT);
    }

    /** The other nodes first have to resolve a node that has returned, or it would miss their advertisements. */
    @Override
    public void awaitGroup() {
        Await.pause(SETTLE_TIME);
    }
}
