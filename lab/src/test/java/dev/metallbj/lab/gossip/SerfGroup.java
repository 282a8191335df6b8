package dev.metallbj.lab.gossip;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.process.Processes;
import dev.metallbj.lab.run.Await;
import dev.metallbj.lab.run.Run;
import dev.metallbj.memberlist.wire.DatagramEncoder;
import dev.metallbj.memberlist.wire.Encryption;
import dev.metallbj.memberlist.wire.GossipKey;
import dev.metallbj.memberlist.wire.KeyChoice;
import dev.metallbj.memberlist.wire.Message;
import dev.metallbj.memberlist.wire.MessageEncoder;
import dev.metallbj.speaker.membership.SpeakerPod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** A gossip group of this project's agents and Serf agents, which by default share one key or use none. Not thread-safe. */
final class SerfGroup implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final Run run = Run.begin();
    private final Processes processes = new Processes(run);
    private final Optional<byte[]> key;
    private final List<GossipMember> agents = new ArrayList<>();
    private final List<Serf> serfs = new ArrayList<>();
    private final LoopbackAddresses addresses;

    SerfGroup(LoopbackAddresses addresses, boolean encrypted) {
        this.addresses = addresses;
        byte[] bytes = new byte[32];
        Arrays.fill(bytes, (byte) 7);
        this.key = encrypted ? Optional.of(bytes) : Optional.empty();
    }

    static void assumeSerfIsInstalled() {
        Optional<String> missing = Serf.missing();
        assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
    }

    Encryption encryption() {
        return key.map(GossipKey::of).map(Encryption::with).orElse(Encryption.OFF);
    }

    GossipMember startAgent(String node, SpeakerPod... pods) {
        return startAgent(node, encryption(), pods);
    }

    /** Starts an agent with other keys than the group's. */
    GossipMember startAgent(String node, Encryption encryption, SpeakerPod... pods) {
        GossipMember member = new GossipMember(node, addresses.next(), encryption, () -> List.of(pods));
        agents.add(member);
        return member;
    }

    Serf startSerf(String node, IpAddress... join) {
        return startSerf(node, key, join);
    }

    /** Starts a Serf agent with another key than the group's. */
    Serf startSerf(String node, Optional<byte[]> serfKey, IpAddress... join) {
        Serf serf = new Serf(processes, node, addresses.next(), serfKey, join);
        serfs.add(serf);
        return serf;
    }

    IpAddress address() {
        return addresses.next();
    }

    /** Sends one packet from a host that is not a member. */
    void send(IpAddress to, List<? extends Message> messages) {
        byte[] nonce = new byte[12];
        new SecureRandom().nextBytes(nonce);
        byte[] packet = new DatagramEncoder(encryption(), true)
                .encode(messages.stream().map(MessageEncoder::encode).toList(), true, nonce, KeyChoice.PRIMARY);
        try (DatagramSocket socket = new DatagramSocket()) {
            InetSocketAddress target = new InetSocketAddress(InetAddress.getByAddress(to.toBytes()), GossipMember.PORT);
            socket.send(new DatagramPacket(packet, packet.length, target));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void await(String what, BooleanSupplier condition) {
        assertTrue(Await.until(TIMEOUT, condition), () -> "timed out waiting until: " + what + "\n" + this);
    }

    @Override
    public void close() {
        agents.forEach(GossipMember::close);
        run.close();
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        agents.forEach(one -> text.append(one).append('\n'));
        serfs.forEach(
                one -> text.append(one).append('\n').append(one.logTail(15)).append('\n'));
        return text.toString();
    }
}
