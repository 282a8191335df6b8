package dev.metallbj.lab.gossip;

import dev.metallbj.config.IpAddress;
import dev.metallbj.memberlist.AgentSettings;
import dev.metallbj.memberlist.state.Parameters;
import dev.metallbj.memberlist.wire.Encryption;
import dev.metallbj.runtime.log.JsonLogging;
import dev.metallbj.runtime.log.LogLevel;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.speaker.membership.GossipInbox;
import dev.metallbj.speaker.membership.SpeakerPod;
import dev.metallbj.speaker.membership.agent.GossipCallbacks;
import dev.metallbj.speaker.membership.agent.MemberlistGossip;
import dev.metallbj.speaker.membership.agent.MemberlistMetrics;
import dev.metallbj.speaker.membership.config.GossipSettings;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs the gossip of node-1's speaker in its own process, without a key. Prints {@code open}, and then responds to each
 * input line with four numbers: live members, CPU time in ms, log lines and reported problems.
 */
public final class GossipProcessMain {
    private GossipProcessMain() {}

    /**
     * Runs until standard input ends.
     *
     * @param args the IP of node-1, and optionally that of node-2; without the second IP, the speaker knows no Nodes
     */
    public static void main(String[] args) throws IOException {
        AtomicInteger lines = new AtomicInteger();
        JsonLogging.start(LogLevel.INFO, new OutputStream() {
            @Override
            public void write(int character) {
                lines.addAndGet(character == '\n' ? 1 : 0);
            }
        });
        List<String> nodes = args.length > 1 ? List.of("node-1", "node-2") : List.of();
        List<SpeakerPod> pods =
                args.length > 1 ? List.of(new SpeakerPod("node-2", List.of(IpAddress.parse(args[1])), "")) : List.of();
        AtomicInteger problems = new AtomicInteger();
        MemberlistGossip gossip = new MemberlistGossip(
                "node-1",
                IpAddress.parse(args[0]),
                GossipMember.PORT,
                new GossipSettings(
                        "fast",
                        Parameters.FAST,
                        Encryption.OFF,
                        true,
                        AgentSettings.HANDOFF_QUEUE_DEPTH,
                        Duration.ofMillis(100)),
                new GossipCallbacks(
                        () -> pods,
                        () -> nodes,
                        _ -> false,
                        () -> {},
                        () -> {},
                        GossipInbox.NONE,
                        new MemberlistMetrics(new Metrics()),
                        (problem, message) -> problems.incrementAndGet()));
        gossip.setMetadata(new MemberMeta(1, 1, false, List.of(), false));
        gossip.start();
        gossip.open();
        System.out.println("open");
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        while (input.readLine() != null) {
            long cpu = ProcessHandle.current()
                    .info()
                    .totalCpuDuration()
                    .orElseThrow()
                    .toMillis();
            System.out.println(String.join(
                    " ", "" + gossip.group().live().size(), "" + cpu, "" + lines.get(), "" + problems.get()));
        }
        gossip.close();
    }
}
