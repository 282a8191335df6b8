package dev.metallbj.lab.gossip;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.linux.CommandException;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.process.Child;
import dev.metallbj.lab.process.Command;
import dev.metallbj.lab.process.Processes;
import dev.metallbj.speaker.membership.SpeakerPod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs {@code serf agent}, which embeds hashicorp/memberlist with its LAN timings, on a loopback address. Thread-safe.
 */
public final class Serf {
    private static final int RPC_PORT = 7373;

    private final Processes processes;
    private final String node;
    private final IpAddress address;
    private final Optional<byte[]> key;
    private Child child;
    private int starts;

    /**
     * Starts the agent and waits until its RPC port responds.
     *
     * @param key 32 bytes, or empty for no encryption
     * @param join the members to join, with retries; may be empty
     * @throws IllegalStateException if it does not start within 15 s; the message includes its output
     */
    public Serf(Processes processes, String node, IpAddress address, Optional<byte[]> key, IpAddress... join) {
        this.processes = processes;
        this.node = node;
        this.address = address;
        this.key = key.map(byte[]::clone);
        this.child = start(join);
    }

    /** Returns the reason why serf cannot run, with a suggested fix, or empty if it can. */
    public static Optional<String> missing() {
        return Commands.find("serf").isPresent()
                ? Optional.empty()
                : Optional.of("the command serf is missing; Debian: apt-get install serf");
    }

    private Child start(IpAddress... join) {
        List<String> argv = new ArrayList<>(List.of(
                "serf",
                "agent",
                "-node=" + node,
                "-bind=" + address + ":" + GossipMember.PORT,
                "-rpc-addr=" + rpcAddress(),
                "-protocol=5",
                "-log-level=debug"));
        key.ifPresent(bytes -> argv.add("-encrypt=" + Base64.getEncoder().encodeToString(bytes)));
        if (join.length > 0) {
            argv.add("-retry-interval=1s");
        }
        for (IpAddress other : join) {
            argv.add("-retry-join=" + other + ":" + GossipMember.PORT);
        }
        Child started = processes.start(Command.of("serf-" + node + "-" + ++starts, argv));
        boolean up = dev.metallbj.lab.run.Await.every(
                Duration.ofMillis(100),
                Duration.ofSeconds(15),
                () -> !started.isAlive() || members(started).isPresent());
        if (!up || !started.isAlive()) {
            throw new IllegalStateException(started.name() + " did not start: " + started.logTail(10));
        }
        return started;
    }

    private String rpcAddress() {
        return address + ":" + RPC_PORT;
    }

    /** Returns the address that the agent listens on. */
    public IpAddress address() {
        return address;
    }

    /** Returns the Pod of a MetalLB speaker with this node name and address. */
    public SpeakerPod pod() {
        return new SpeakerPod(node, List.of(address), "");
    }

    /**
     * Returns the state of each member, including this one: {@code alive}, {@code leaving}, {@code left} or
     * {@code failed}. Empty while the agent is unreachable.
     */
    public Map<String, String> members() {
        return members(child).orElse(Map.of());
    }

    private Optional<Map<String, String>> members(Child process) {
        if (!process.isAlive()) {
            return Optional.empty();
        }
        try {
            Map<String, String> members = new HashMap<>();
            for (String line :
                    Commands.run("serf", "members", "-rpc-addr=" + rpcAddress()).split("\n")) {
                String[] columns = line.trim().split("\\s+");
                if (columns.length >= 3) {
                    members.put(columns[0], columns[2]);
                }
            }
            return Optional.of(members);
        } catch (CommandException e) {
            return Optional.empty();
        }
    }

    /** Leaves the group gracefully and exits. */
    public void leave() {
        Commands.run("serf", "leave", "-rpc-addr=" + rpcAddress());
        child.awaitExit(Duration.ofSeconds(10));
    }

    /** Sends SIGKILL, so that no leave message is sent. */
    public void kill() {
        child.kill();
    }

    /** Restarts the agent with the same name and address, after {@link #kill} or {@link #leave}. */
    public void restart(IpAddress... join) {
        child = start(join);
    }

    /** Returns the last lines of the log. */
    public String logTail(int lines) {
        return child.logTail(lines);
    }

    @Override
    public String toString() {
        return node + " " + address + " " + members();
    }
}
