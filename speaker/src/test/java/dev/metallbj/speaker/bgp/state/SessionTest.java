package dev.metallbj.speaker.bgp.state;

import static dev.metallbj.speaker.bgp.state.Conversation.PLAIN;
import static dev.metallbj.speaker.bgp.state.Conversation.SECOND;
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
    private static final Cidr PREFIX = Conversation.prefix("198.51.100.7/32");

    private final Conversation talk = Conversation.inOpenSent();
    private final Session session = talk.session;
    private final RouterTable router = new RouterTable();

    @Test
    void routesWaitForTheKeepaliveAndEndWithEndOfRib() {
        session.route(PREFIX, PLAIN);
        talk.receive(Conversation.open(90));
        assertEquals(
                List.of(MessageType.OPEN, MessageType.KEEPALIVE),
                talk.sent().stream().map(Message::type).toList());
        talk.receive(Message.KEEPALIVE);
        assertEquals(
                List.of(
                        "000000144001010040020602010000fc00400304c000020b20c6336407",
                        "00000000",
                        "00000006800f03000201"),
                talk.sent().stream()
                        .map(one -> Conversation.hex(one).substring(38))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"198.19.0.0, 32, 13", "2001:db8:100::, 128, 43"})
    void tenThousandRoutesAreAFewMessagesAndSoIsTheirWithdrawal(String first, int length, int messages) {
        List<Cidr> prefixes = Stream.iterate(IpAddress.parse(first), IpAddress::next)
                .limit(10_000)
                .map(ip -> new Cidr(ip, length))
                .toList();
        talk.establish(90).sent();
        for (Optional<PathAttributes> attributes : List.of(PLAIN, Optional.<PathAttributes>empty())) {
            prefixes.forEach(prefix -> session.route(prefix, attributes));
            List<Message> sent = talk.sent();
            assertEquals(messages, sent.size());
            assertTrue(sent.stream().allMatch(one -> one.bytes().remaining() <= Message.LONGEST));
            assertEquals(
                    attributes.isPresent() ? Set.copyOf(prefixes) : Set.of(),
                    router.readAll(sent).routes.keySet());
        }
    }

    @Test
    void aLargeAsnReachesAnOldRouterInAs4Path() {
        router.readAll(
                new UpdateWriter(IpFamily.IPV4, 4_200_000_001L, false, false, List.of(Conversation.LOCAL.address()))
                        .announce(List.of(PREFIX), 100, List.of()));
        assertEquals("02015ba0", router.attribute(PREFIX, 2));
        assertEquals("0201fa56ea01", router.attribute(PREFIX, 17));
    }

    @Test
    void parametersOfExtendedLengthAreRead() {
        session.received(
                Conversation.bytes(
                        "ff".repeat(16) + "002901045ba0005ac0000201" + "ffff0009" + "020006" + "41040000fc01"),
                talk.now);
        assertEquals(SessionState.OPEN_CONFIRM, session.state());
    }

    @Test
    void aSilentRouterIsGivenUpAfterTheHoldTime() {
        long begin = talk.establish(9).now;
        while (session.state() == SessionState.ESTABLISHED) {
            talk.toNextDue();
        }
        assertEquals(9 * SECOND, talk.now - begin);
        assertEquals("4/0", talk.outcome());
    }

    @Test
    void holdTimeZeroHasNoTimers() {
        assertEquals(Long.MAX_VALUE, talk.establish(0).session.nextDue());
    }

    @Test
    void aRouterThatDoesNotReadIsGivenUp() {
        talk.establish(90).sent();
        for (int i = 0; i < 25 && session.state() == SessionState.ESTABLISHED; i++) {
            talk.receive(Message.KEEPALIVE);
            talk.toNextDue();
        }
        assertEquals("8/0", talk.outcome());
    }

    @Test
    void aRefusalIsSaidOnceAndTriedEverMoreSeldom() {
        talk.receive(Notification.of(ErrorCode.BAD_ASN).message());
        for (long seconds : new long[] {1, 2, 4, 8, 16, 30, 30}) {
            assertEquals(0.875 * seconds, (session.nextDue() - talk.now) / 1e9, 0.125 * seconds);
            talk.connect();
            session.disconnected(talk.now);
            assertEquals(List.of(new Effect.Close(Optional.empty())), talk.effects());
            assertTrue(session.reason().contains("change myASN"));
        }
    }

    @Test
    void aRouterWithoutCapabilitiesIsDialledWithoutThem() throws BadMessageException {
        talk.receive(Notification.of(ErrorCode.UNSUPPORTED_PARAMETER).message());
        assertEquals(List.of(), Open.read(talk.connect().sent().getFirst()).capabilities());
        session.route(Conversation.prefix("2001:db8:100::1/128"), PLAIN);
        assertEquals(List.of("IPv6 routes are not sent"), warnings(talk.establish(90)));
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
        Peer peer = Conversation.peer("", gracefulRestart, dualStack, disableMp);
        Conversation explicit = new Conversation(peer);
        assertEquals(first, nextOffer(explicit));
        explicit.receive(Notification.of(ErrorCode.UNSUPPORTED_CAPABILITY).message());
        assertEquals(second, nextOffer(explicit));
        explicit.session.disconnected(explicit.now);
        assertEquals(second, nextOffer(explicit), "the router only backs off after the error");

        Conversation silent = new Conversation(peer);
        for (String expected : List.of(first, second, first)) {
            assertEquals(expected, nextOffer(silent));
            silent.session.disconnected(silent.now);
        }
    }

    @Test
    void theGracefulRestartCapabilityListsOnlyTheOfferedFamily() {
        Message open = new Conversation(Conversation.peer("", true, false, true))
                .connect()
                .sent()
                .getFirst();
        assertTrue(Conversation.hex(open).endsWith("4006805a00010180"), Conversation.hex(open));
    }

    @Test
    void droppingAFamilyFromTheOpenIsNotAGracefulRestart() {
        Conversation other = new Conversation(Conversation.peer("", true, false, false))
                .connect()
                .establish(90);
        other.session.configure(Conversation.peer("", true, false, true), other.now);
        assertEquals("6/6", other.outcome());
    }

    @Test
    void routesFollowTheNextHopOfTheOtherFamily() {
        Cidr ipv6 = Conversation.prefix("2001:db8:100::1/128");
        Cidr deleted = Conversation.prefix("2001:db8:100::2/128");
        List.of(PREFIX, ipv6, deleted).forEach(prefix -> session.route(prefix, PLAIN));
        router.readAll(talk.establish(90).sent());
        session.localAddressesChanged(Conversation.LOCAL);
        assertEquals(List.of(), talk.sent());

        session.localAddressesChanged(localEnd("2001:db8:2::2"));
        List<Message> sent = talk.sent();
        assertEquals(1, sent.size(), "IPv4 routes are not sent again");
        assertEquals("20010db8000200000000000000000002", router.readAll(sent).attribute(ipv6, 14));

        session.route(deleted, Optional.empty());
        session.localAddressesChanged(localEnd());
        assertEquals(Set.of(PREFIX), router.readAll(talk.sent()).routes.keySet());
        assertEquals(List.of("IPv6 routes are not sent"), warnings(talk));

        session.localAddressesChanged(Conversation.LOCAL);
        assertEquals(Set.of(PREFIX, ipv6), router.readAll(talk.sent()).routes.keySet());
        assertEquals(List.of(), warnings(talk));
    }

    @Test
    void aRouterThatDisablesTheHoldTimerCausesAWarning() {
        assertEquals(
                List.of("the router's hold time is 0, so it keeps the routes of a failed node indefinitely"),
                warnings(talk.establish(0)));
    }

    private static LocalEnd localEnd(String... others) {
        return new LocalEnd(
                Conversation.LOCAL.address(),
                Stream.of(others).map(IpAddress::parse).toList(),
                true);
    }

    private static List<String> warnings(Conversation conversation) {
        return conversation.session.warnings().stream()
                .map(SessionWarning::text)
                .toList();
    }

    private static String nextOffer(Conversation conversation) throws BadMessageException {
        Open open = Open.read(conversation.connect().sent().getFirst());
        return Stream.of(IpFamily.values()).filter(open::offers).toList().toString();
    }

    @Test
    void leavingDeprefersThenWithdrawsThenSaysWhy() {
        session.route(PREFIX, PLAIN);
        talk.establish(90).sent();
        session.leave(Duration.ofSeconds(2), talk.now);
        assertEquals("ffff0000", router.readAll(talk.sent()).attribute(PREFIX, 8));
        assertEquals(talk.now + 2 * SECOND, session.nextDue());
        talk.toNextDue();
        assertEquals(Map.of(), router.readAll(talk.sent()).routes);
        talk.toNextDue();
        assertEquals("6/2", talk.outcome());
        assertEquals(Long.MAX_VALUE, session.nextDue());
    }

    @ParameterizedTest
    @CsvSource({"false, 6/6", "true, close"})
    void aNewPasswordTakesANewConnectionAndWithGracefulRestartNoRoute(boolean gracefulRestart, String outcome) {
        Conversation other = new Conversation(Conversation.peer("old", gracefulRestart))
                .connect()
                .establish(90);
        other.session.configure(Conversation.peer("new", gracefulRestart), other.now);
        assertEquals(outcome, other.outcome());
        assertEquals(other.now, other.session.nextDue());
    }

    @Test
    void onlyTheFirstSessionOfAProcessSaysThatItHasRestarted() throws BadMessageException {
        Conversation other = new Conversation(Conversation.peer("", true));
        for (boolean restarted : List.of(true, false)) {
            assertEquals(
                    new Capability.GracefulRestart(restarted, 90),
                    Open.read(other.connect().sent().getFirst()).capabilities().getLast());
            other.establish(90).session.disconnected(other.now);
        }
    }
}
