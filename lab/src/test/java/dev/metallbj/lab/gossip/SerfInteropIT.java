package dev.metallbj.lab.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.run.Await;
import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.memberlist.wire.Encryption;
import dev.metallbj.memberlist.wire.Message;
import dev.metallbj.memberlist.wire.Versions;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.config.GossipKeyDerivation;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks interoperability with hashicorp/memberlist, as Serf embeds it. */
class SerfInteropIT {
    /** Shorter than the time in which hashicorp/memberlist declares an unresponsive member dead. */
    private static final Duration BEFORE_ANY_SUSPICION = Duration.ofSeconds(3);

    private static final int MEMBER_COUNT = 200;
    private static final Versions SERF = new Versions(1, 5, 2, 2, 5, 5);

    private static final LoopbackAddresses ADDRESSES = new LoopbackAddresses();

    @BeforeAll
    static void needsSerf() {
        SerfGroup.assumeSerfIsInstalled();
    }

    /** Joins, probes and leaves in both directions. No member may be suspected. */
    @ParameterizedTest(name = "encrypted: {0}")
    @ValueSource(booleans = {false, true})
    void bothImplementationsJoinProbeAndLeave(boolean encrypted) throws InterruptedException {
        try (SerfGroup group = new SerfGroup(ADDRESSES, encrypted)) {
            Serf first = group.startSerf("serf-1");
            GossipMember one = group.startAgent("ours-1", first.pod());
            group.await("we join serf", () -> one.sees("serf-1", Status.ALIVE) && alive(first, "ours-1"));
            Serf second = group.startSerf("serf-2", one.address());
            group.await(
                    "serf joins us",
                    () -> one.sees("serf-2", Status.ALIVE)
                            && alive(second, "ours-1")
                            && alive(second, "serf-1")
                            && alive(first, "serf-2"));
            assertTrue(one.group().peers().values().stream().allMatch(peer -> peer.isMetalLb()), one::toString);

            double answers = one.metric("probe_rtt_seconds_count");
            double received = one.metric("packets_received_total{transport=\"udp\"}");
            group.await("both sides probe each other", () -> {
                double answered = one.metric("probe_rtt_seconds_count") - answers;
                return answered >= 10
                        && one.metric("packets_received_total{transport=\"udp\"}") - received > answered + 1;
            });
            assertEquals(0, one.metric("suspicions_total"), one::toString);

            second.leave();
            group.await("serf has left", () -> one.sees("serf-2", Status.LEFT));
            assertTrue(one.leave(), "the leave message was broadcast");
            // Serf reports a member as "failed" if it leaves without Serf's own leave message. Doing so before any
            // suspicion could expire shows that Serf understood the memberlist message.
            assertTrue(
                    Await.until(BEFORE_ANY_SUSPICION, () -> !alive(first, "ours-1")),
                    () -> "Serf did not receive the leave message\n" + group);
        }
    }

    /** Serf has only the key of MetalLB 0.16.2, and cannot decrypt the first request of the speaker that joins it. */
    @Test
    void aSpeakerGossipsWithMembersThatHashTheSecret() throws NoSuchAlgorithmException, InterruptedException {
        byte[] secret = "content of the Secret".getBytes(StandardCharsets.UTF_8);
        Optional<byte[]> hashed =
                Optional.of(MessageDigest.getInstance("SHA-256").digest(secret));
        Encryption speakerKeys = Encryption.with(GossipKeyDerivation.of(secret).orElseThrow());
        try (SerfGroup group = new SerfGroup(ADDRESSES, true)) {
            Serf first = group.startSerf("serf-1", hashed);
            GossipMember one = group.startAgent("ours-1", speakerKeys, first.pod());
            group.await("we join serf", () -> one.sees("serf-1", Status.ALIVE) && alive(first, "ours-1"));
            Serf second = group.startSerf("serf-2", hashed, one.address());
            group.await("serf joins us", () -> one.sees("serf-2", Status.ALIVE) && alive(second, "ours-1"));

            double answers = one.metric("probe_rtt_seconds_count");
            group.await("serf acks our probes", () -> one.metric("probe_rtt_seconds_count") >= answers + 4);
            assertEquals(0, one.metric("suspicions_total"), one::toString);
            assertEquals(List.of(), one.problems());

            // The leave message is sent only over UDP.
            assertTrue(one.leave(), "the leave message was broadcast");
            assertTrue(
                    Await.until(BEFORE_ANY_SUSPICION, () -> !alive(first, "ours-1")),
                    () -> "Serf did not receive the leave message\n" + group);
        }
    }

    /** Injects a false suspicion about each member. */
    @Test
    void falseSuspicionsAreRefutedByBoth() {
        try (SerfGroup group = new SerfGroup(ADDRESSES, false)) {
            Serf serf = group.startSerf("serf-1");
            GossipMember one = group.startAgent("ours-1", serf.pod());
            group.await("we join", () -> one.sees("serf-1", Status.ALIVE) && alive(serf, "ours-1"));

            double refuted = one.metric("refutations_total");
            group.send(serf.address(), List.of(new Message.Suspect(50, "ours-1", "serf-9")));
            group.await("we refute the suspicion", () -> one.metric("refutations_total") > refuted);

            group.send(one.address(), List.of(new Message.Suspect(50, "serf-1", "serf-9")));
            group.await("we suspect serf", () -> !one.sees("serf-1", Status.ALIVE));
            group.await("serf refutes the suspicion", () -> one.sees("serf-1", Status.ALIVE));
            assertTrue(alive(serf, "ours-1"), serf::toString);
        }
    }

    /** The push/pull sync is compressed and encrypted, and is tested in both directions. */
    @Test
    void onePushPullSyncTransfersTwoHundredMembers() {
        try (SerfGroup group = new SerfGroup(ADDRESSES, true)) {
            Serf serf = group.startSerf("serf-1");
            GossipMember one = group.startAgent("ours-1", serf.pod());
            group.await("we join", () -> one.sees("serf-1", Status.ALIVE));
            sendAliveMessages(MEMBER_COUNT, one.address(), group);
            group.await("we know them", () -> one.group().peers().size() >= MEMBER_COUNT);
            Serf reader = group.startSerf("serf-2", one.address());
            group.await("serf read our state", () -> reader.members().size() >= MEMBER_COUNT);
            GossipMember newcomer = group.startAgent("ours-2", reader.pod());
            group.await(
                    "we read serf's state",
                    () -> newcomer.group().peers().size() >= MEMBER_COUNT
                            && newcomer.metric("bytes_received_total{transport=\"tcp\"}") > 1_000);
            assertEquals(List.of(), newcomer.problems());
        }
    }

    /** Runs two groups of two members at once, because detection takes about 5 s with Serf's LAN timers. */
    @Test
    void killedMembersAreDeclaredDeadAndCanRejoinWithTheSameName() {
        try (SerfGroup group = new SerfGroup(ADDRESSES, true)) {
            Serf killed = group.startSerf("serf-1");
            GossipMember one = group.startAgent("ours-1", killed.pod());
            group.await("first group", () -> one.sees("serf-1", Status.ALIVE) && alive(killed, "ours-1"));
            Serf witness = group.startSerf("serf-2");
            GossipMember two = group.startAgent("ours-2", witness.pod());
            group.await("second group", () -> two.sees("serf-2", Status.ALIVE) && alive(witness, "ours-2"));

            killed.kill();
            two.close();
            group.await("serf is dead for us", () -> one.sees("serf-1", Status.DEAD));
            killed.restart(one.address());
            group.await("serf is back", () -> one.sees("serf-1", Status.ALIVE) && alive(killed, "ours-1"));
            group.await(
                    "we are dead for serf, which probes us",
                    () -> "failed".equals(witness.members().get("ours-2")));
        }
    }

    private static boolean alive(Serf serf, String node) {
        return "alive".equals(serf.members().get(node));
    }

    private static void sendAliveMessages(int count, IpAddress to, SerfGroup group) {
        List<Message> messages = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            messages.add(new Message.Alive(
                    1, "absent-" + i, Bytes.of(group.address().toBytes()), GossipMember.PORT, Bytes.EMPTY, SERF));
            if (messages.size() == 8 || i == count - 1) {
                group.send(to, messages);
                messages.clear();
            }
        }
    }
}
