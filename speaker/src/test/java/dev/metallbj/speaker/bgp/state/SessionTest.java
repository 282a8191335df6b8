package dev.metallbj.speaker.bgp.state;

import static dev.metallbj.speaker.bgp.state.SessionFixture.PLAIN;
import static dev.metallbj.speaker.bgp.state.SessionFixture.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.bgp.Peer;
import dev.metallbj.speaker.bgp.routes.PathAttributes;
import dev.metallbj.speaker.bgp.wire.BadMessageException;
import dev.metallbj.speaker.bgp.wire.Capability;
import dev.metallbj.speaker.bgp.wire.ErrorCode;
import dev.metallbj.speaker.bgp.wire.Message;
import dev.metallbj.speaker.bgp.wire.MessageType;
import dev.metallbj.speaker.bgp.wire.Notification;
import dev.metallbj.speaker.bgp.wire.Open;
import dev.metallbj.speaker.bgp.wire.UpdateWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SessionTest {
    private static final Cidr PREFIX = SessionFixture.prefix("198.51.100.7/32");

    private final SessionFixture fixture = SessionFixture.inOpenSent();
    private final Session session = fixture.session;
    private final RouterTable router = new RouterTable();

    @Test
    void routesWaitForTheKeepaliveAndEndWithEndOfRib() {
        session.route(PREFIX, PLAIN);
        fixture.receive(SessionFixture.open(90));
        assertEquals(
                List.of(MessageType.OPEN, MessageType.KEEPALIVE),
                fixture.sent().stream().map(Message::type).toList());
        fixture.receive(Message.KEEPALIVE);
        assertEquals(
                List.of(
                        "000000144001010040020602010000fc00400304c000020b20c6336407",
                        "00000000",
                        "00000006800f03000201"),
                fixture.sent().stream()
                        .map(one -> SessionFixture.hex(one).substring(38))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"198.19.0.0, 32, 13", "2001:db8:100::, 128, 43"})
    void tenThousandRoutesAreAFewMessagesAndSoIsTheirWithdrawal(String first, int length, int messages) {
        List<Cidr> prefixes = Stream.iterate(IpAddress.parse(first), IpAddress::next)
                .limit(10_000)
                .map(ip -> new Cidr(ip, length))
                .toList();
        fixture.establish(90).sent();
        for (Optional<PathAttributes> attributes : List.of(PLAIN, Optional.<PathAttributes>empty())) {
            prefixes.forEach(prefix -> session.route(prefix, attributes));
            List<Message> sent = fixture.sent();
            assertEquals(messages, sent.size());
            assertTrue(sent.stream().allMatch(one -> one.bytes().remaining() <= Message.MAX_LENGTH));
            assertEquals(
                    attributes.isPresent() ? Set.copyOf(prefixes) : Set.of(),
                    router.readAll(sent).routes.keySet());
        }
    }

    @Test
    void aLargeAsnReachesAnOldRouterInAs4Path() {
        router.readAll(
                new UpdateWriter(IpFamily.IPV4, 4_200_000_001L, false, false, List.of(SessionFixture.LOCAL.address()))
                        .announce(List.of(PREFIX), 100, 0, List.of()));
        assertEquals("02015ba0", router.attribute(PREFIX, 2));
        assertEquals("0201fa56ea01", router.attribute(PREFIX, 17));
    }

    @Test
    void parametersOfExtendedLengthAreRead() {
        session.received(
                SessionFixture.bytes(
                        "ff".repeat(16) + "002901045ba0005ac0000201" + "ffff0009" + "020006" + "41040000fc01"),
                fixture.now);
        assertEquals(SessionState.OPEN_CONFIRM, session.state());
    }

    @Test
    void theSessionClosesWhenTheHoldTimerExpires() {
        long begin = fixture.establish(9).now;
        while (session.state() == SessionState.ESTABLISHED) {
            fixture.toNextDue();
        }
        assertEquals(9 * SECOND, fixture.now - begin);
        assertEquals("4/0", fixture.outcome());
    }

    @Test
    void holdTimeZeroHasNoTimers() {
        assertEquals(Long.MAX_VALUE, fixture.establish(0).session.nextDue());
    }

    @Test
    void theSessionClosesWhenTheRouterStopsReading() {
        fixture.establish(90).sent();
        for (int i = 0; i < 25 && session.state() == SessionState.ESTABLISHED; i++) {
            fixture.receive(Message.KEEPALIVE);
            fixture.toNextDue();
        }
        assertEquals("8/0", fixture.outcome());
    }

    @Test
    void aSessionThatClosesAtOnceIsReportedWithoutAGuessedCause() {
        fixture.establish(90).session.disconnected(fixture.now);
        assertEquals("the router closed the connection: check its log", session.reason());
    }

    @Test
    void aRejectionIsReportedOnceAndRetriedWithBackoff() {
        fixture.receive(Notification.of(ErrorCode.BAD_ASN).message());
        for (long seconds : new long[] {1, 2, 4, 8, 16, 30, 30}) {
            assertEquals(0.875 * seconds, (session.nextDue() - fixture.now) / 1e9, 0.125 * seconds);
            fixture.connect();
            session.disconnected(fixture.now);
            assertEquals(List.of(new Effect.Close(Optional.empty())), fixture.effects());
            assertTrue(session.reason().contains("change myASN"));
        }
    }

    @Test
    void theNextOpenOmitsCapabilitiesIfTheRouterRejectsThem() throws BadMessageException {
        fixture.receive(Notification.of(ErrorCode.UNSUPPORTED_PARAMETER).message());
        assertEquals(List.of(), Open.read(fixture.connect().sent().getFirst()).capabilities());
        session.route(SessionFixture.prefix("2001:db8:100::1/128"), PLAIN);
        assertEquals(List.of("IPv6 routes are not sent"), warnings(fixture.establish(90)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | false | false | [IPv4]       | [IPv4, IPv6]
            true  | false | false | [IPv4, IPv6] | [IPv4]
            true  | false | true  | [IPv4]       | [IPv4]
            false | true  | false | [IPv4, IPv6] | [IPv4, IPv6]
            """)
    void aRejectedOpenSwitchesToTheOtherSetOfFamilies(
            boolean gracefulRestart, boolean dualStack, boolean disableMp, String first, String second)
            throws BadMessageException {
        Peer peer = SessionFixture.peer("", gracefulRestart, dualStack, disableMp);
        SessionFixture explicit = new SessionFixture(peer);
        assertEquals(first, nextOffer(explicit));
        explicit.receive(Notification.of(ErrorCode.UNSUPPORTED_CAPABILITY).message());
        assertEquals(second, nextOffer(explicit));
        explicit.session.disconnected(explicit.now);
        assertEquals(second, nextOffer(explicit), "the router only backs off after the error");

        SessionFixture silent = new SessionFixture(peer);
        for (String expected : List.of(first, second, first)) {
            assertEquals(expected, nextOffer(silent));
            silent.session.disconnected(silent.now);
        }
    }

    @Test
    void theGracefulRestartCapabilityListsOnlyTheOfferedFamily() {
        Message open = new SessionFixture(SessionFixture.peer("", true, false, true))
                .connect()
                .sent()
                .getFirst();
        assertTrue(SessionFixture.hex(open).endsWith("4006805a00010180"), SessionFixture.hex(open));
    }

    @Test
    void droppingAFamilyFromTheOpenIsNotAGracefulRestart() {
        SessionFixture other = new SessionFixture(SessionFixture.peer("", true, false, false))
                .connect()
                .establish(90);
        other.session.configure(SessionFixture.peer("", true, false, true), other.now);
        assertEquals("6/6", other.outcome());
    }

    @Test
    void routesFollowTheNextHopOfTheOtherFamily() {
        Cidr ipv6 = SessionFixture.prefix("2001:db8:100::1/128");
        Cidr deleted = SessionFixture.prefix("2001:db8:100::2/128");
        List.of(PREFIX, ipv6, deleted).forEach(prefix -> session.route(prefix, PLAIN));
        router.readAll(fixture.establish(90).sent());
        session.localAddressesChanged(SessionFixture.LOCAL);
        assertEquals(List.of(), fixture.sent());

        session.localAddressesChanged(localEndpoint("2001:db8:2::2"));
        List<Message> sent = fixture.sent();
        assertEquals(1, sent.size(), "IPv4 routes are not sent again");
        assertEquals("20010db8000200000000000000000002", router.readAll(sent).attribute(ipv6, 14));

        session.route(deleted, Optional.empty());
        session.localAddressesChanged(localEndpoint());
        assertEquals(Set.of(PREFIX), router.readAll(fixture.sent()).routes.keySet());
        assertEquals(List.of("IPv6 routes are not sent"), warnings(fixture));

        session.localAddressesChanged(SessionFixture.LOCAL);
        assertEquals(Set.of(PREFIX, ipv6), router.readAll(fixture.sent()).routes.keySet());
        assertEquals(List.of(), warnings(fixture));
    }

    @Test
    void aRouterThatDisablesTheHoldTimerCausesAWarning() {
        assertEquals(
                List.of("the router's hold time is 0, so it keeps the routes of a failed node indefinitely"),
                warnings(fixture.establish(0)));
    }

    private static LocalEndpoint localEndpoint(String... others) {
        return new LocalEndpoint(
                SessionFixture.LOCAL.address(),
                Stream.of(others).map(IpAddress::parse).toList(),
                SessionFixture.LOCAL.routerId(),
                true);
    }

    private static List<String> warnings(SessionFixture conversation) {
        return conversation.session.warnings().stream()
                .map(SessionWarning::text)
                .toList();
    }

    private static String nextOffer(SessionFixture conversation) throws BadMessageException {
        Open open = Open.read(conversation.connect().sent().getFirst());
        return Stream.of(IpFamily.values()).filter(open::offers).toList().toString();
    }

    @Test
    void shutdownLowersThePreferenceThenWithdrawsThenNotifies() {
        session.route(PREFIX, PLAIN);
        fixture.establish(90).sent();
        session.leave(Duration.ofSeconds(2), fixture.now);
        assertEquals("ffff0000", router.readAll(fixture.sent()).attribute(PREFIX, 8));
        assertEquals(fixture.now + 2 * SECOND, session.nextDue());
        fixture.toNextDue();
        assertEquals(Map.of(), router.readAll(fixture.sent()).routes);
        fixture.toNextDue();
        assertEquals("6/2", fixture.outcome());
        assertEquals(Long.MAX_VALUE, session.nextDue());
    }

    @ParameterizedTest
    @CsvSource({"false, 6/6", "true, close"})
    void aNewPasswordReconnectsAndGracefulRestartKeepsTheRoutes(boolean gracefulRestart, String outcome) {
        SessionFixture other = new SessionFixture(SessionFixture.peer("old", gracefulRestart))
                .connect()
                .establish(90);
        other.session.configure(SessionFixture.peer("new", gracefulRestart), other.now);
        assertEquals(outcome, other.outcome());
        assertEquals(other.now, other.session.nextDue());
    }

    @Test
    void onlyTheFirstSessionOfAProcessSetsTheRestartFlag() throws BadMessageException {
        SessionFixture other = new SessionFixture(SessionFixture.peer("", true));
        for (boolean restarted : List.of(true, false)) {
            assertEquals(
                    new Capability.GracefulRestart(restarted, 90),
                    Open.read(other.connect().sent().getFirst()).capabilities().getLast());
            other.establish(90).session.disconnected(other.now);
        }
    }
}
