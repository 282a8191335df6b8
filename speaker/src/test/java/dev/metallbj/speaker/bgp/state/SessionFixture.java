package dev.metallbj.speaker.bgp.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.bgp.Peer;
import dev.metallbj.config.bgp.Peer.RemoteAsn;
import dev.metallbj.speaker.bgp.routes.PathAttributes;
import dev.metallbj.speaker.bgp.wire.Capability;
import dev.metallbj.speaker.bgp.wire.Message;
import dev.metallbj.speaker.bgp.wire.Notification;
import dev.metallbj.speaker.bgp.wire.Open;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs a session in virtual time, with the test acting as the router. */
final class SessionFixture {
    static final long SECOND = 1_000_000_000L;
    static final LocalEndpoint LOCAL = new LocalEndpoint(
            IpAddress.parse("192.0.2.11"),
            List.of(IpAddress.parse("2001:db8::11")),
            IpAddress.tryParse("192.0.2.11"),
            true);
    static final Optional<PathAttributes> PLAIN = Optional.of(new PathAttributes(100, 0, List.of()));
    static final List<Capability> MODERN = List.of(
            new Capability.Multiprotocol(Optional.of(IpFamily.IPV4)),
            new Capability.Multiprotocol(Optional.of(IpFamily.IPV6)),
            new Capability.FourOctetAsn(64513),
            new Capability.GracefulRestart(false, 120));

    final Session session;
    long now = -5 * SECOND;

    SessionFixture(Peer peer) {
        session = new Session(peer, 1, new Random(1)::nextDouble, now);
    }

    static Peer peer(String password, boolean gracefulRestart) {
        return peer(password, gracefulRestart, true, false);
    }

    static Peer peer(String password, boolean gracefulRestart, boolean dualStack, boolean disableMp) {
        return new Peer(
                "router",
                64512,
                new RemoteAsn.Exactly(64513),
                new Peer.Transport(Optional.of(IpAddress.parse("192.0.2.1")), "", 179, Optional.empty(), "", password),
                Peer.Timers.DEFAULT,
                Optional.empty(),
                List.of(),
                Optional.empty(),
                gracefulRestart,
                false,
                dualStack,
                disableMp);
    }

    static SessionFixture inOpenSent() {
        return new SessionFixture(peer("", false)).connect();
    }

    static Message open(int holdSeconds) {
        return new Open(64513, holdSeconds, 7, MODERN).message();
    }

    static Cidr prefix(String text) {
        return new Cidr(IpAddress.parse(text.split("/")[0]), Integer.parseInt(text.split("/")[1]));
    }

    static ByteBuffer bytes(String hex) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(hex));
    }

    static String hex(Message message) {
        byte[] bytes = new byte[message.bytes().remaining()];
        message.bytes().get(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    SessionFixture connect() {
        toNextDue();
        assertEquals(new Effect.Dial(), effects().getLast());
        session.connected(LOCAL, now);
        return this;
    }

    SessionFixture establish(int holdSeconds) {
        receive(open(holdSeconds));
        receive(Message.KEEPALIVE);
        assertEquals(SessionState.ESTABLISHED, session.state());
        return this;
    }

    void receive(Message message) {
        session.received(message.bytes(), now);
    }

    void toNextDue() {
        now = Math.max(now, session.nextDue());
        session.tick(now);
    }

    List<Message> sent() {
        return all(() -> session.nextMessage(now));
    }

    List<Effect> effects() {
        return all(session::nextEffect);
    }

    /** Returns the NOTIFICATION that the session sent, {@code close} if it closed without one, or {@code open}. */
    String outcome() {
        for (Effect effect : effects()) {
            if (effect instanceof Effect.Close close) {
                return close.notification().map(Notification::toString).orElse("close");
            }
        }
        return "open";
    }

    private static <T> List<T> all(Supplier<Optional<T>> next) {
        return Stream.generate(next)
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow)
                .toList();
    }
}
