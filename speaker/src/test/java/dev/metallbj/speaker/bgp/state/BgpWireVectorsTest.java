package dev.metallbj.speaker.bgp.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.bgp.CommunityValue;
import dev.metallbj.speaker.bgp.wire.BadMessageException;
import dev.metallbj.speaker.bgp.wire.Capability;
import dev.metallbj.speaker.bgp.wire.Message;
import dev.metallbj.speaker.bgp.wire.MessageReader;
import dev.metallbj.speaker.bgp.wire.Open;
import dev.metallbj.speaker.bgp.wire.UpdateWriter;
import dev.metallbj.vectors.Vectors;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Compares the speaker's messages with MetalLB's, and replays the messages of real routers to a session. */
class BgpWireVectorsTest {
    /** Surefire does not report a test factory that is aborted, but it does report a skipped class. */
    @BeforeAll
    static void skipWithoutVectors() {
        Vectors.text("bgp-wire.json");
    }

    @TestFactory
    Stream<DynamicTest> messagesMatchMetalLbAndRealRouters() {
        return Vectors.cases("bgp-wire.json").stream()
                .map(one -> dynamicTest(one.path("id").asText(), () -> {
                    switch (one.path("kind").asText()) {
                        case "open" -> open(one.path("input"), one);
                        case "keepalive" ->
                            assertEquals(one.path("hex").asText(), SessionFixture.hex(Message.KEEPALIVE));
                        case "update" -> update(one.path("input"), one);
                        case "withdraw" -> withdraw(one);
                        case "received" -> received(one);
                        case "conversation" -> conversation(one);
                        default -> throw new AssertionError("unknown kind of case");
                    }
                }));
    }

    private static void open(JsonNode input, JsonNode one) throws BadMessageException {
        long asn = input.path("asn").asLong();
        Open open = new Open(
                asn,
                input.path("holdTime").asInt() & 0xffff,
                IpAddress.parse(input.path("routerID").asText()).v4Bits(),
                List.of(SessionFixture.MODERN.get(0), SessionFixture.MODERN.get(1), new Capability.FourOctetAsn(asn)));
        assertEquals(one.path("hex").asText(), SessionFixture.hex(open.message()));
        assertEquals(open, Open.read(open.message()));

        // Intended difference: MetalLB's OPEN always offers both families, and ours only those that the session
        // carries.
        Open metalLb = Open.read(new MessageReader().next(bytes(one)).orElseThrow());
        Open ours = Open.read(new SessionFixture(SessionFixture.peer("", false, false, false))
                .connect()
                .sent()
                .getFirst());
        assertEquals(List.of(true, true), List.of(metalLb.offers(IpFamily.IPV4), metalLb.offers(IpFamily.IPV6)));
        assertEquals(List.of(true, false), List.of(ours.offers(IpFamily.IPV4), ours.offers(IpFamily.IPV6)));
    }

    private static void update(JsonNode input, JsonNode one) {
        Cidr prefix = SessionFixture.prefix(input.path("prefix").asText());
        UpdateWriter writer = new UpdateWriter(
                prefix.base().family(),
                input.path("asn").asLong(),
                input.path("ibgp").asBoolean(),
                input.path("fourByte").asBoolean(),
                List.of(IpAddress.parse(input.path("nextHop").asText())));
        RouterTable ours = new RouterTable()
                .readAll(writer.announce(
                        List.of(prefix),
                        input.path("localPref").asLong(),
                        0,
                        input.path("communities")
                                .valueStream()
                                .map(BgpWireVectorsTest::community)
                                .toList()));
        // The speaker also encodes the cases for which MetalLB returns an error.
        assertEquals(Set.of(prefix), ours.routes.keySet());
        if (!one.has("error")) {
            assertEquals(new RouterTable().read(bytes(one)).routes, ours.routes);
        }
    }

    private static CommunityValue community(JsonNode text) {
        long[] numbers = Stream.of(text.asText().replace("large:", "").split(":"))
                .mapToLong(Long::parseLong)
                .toArray();
        return new CommunityValue(numbers.length == 3, numbers[0], numbers[1], numbers.length == 3 ? numbers[2] : 0);
    }

    private static void withdraw(JsonNode one) {
        UpdateWriter writer = new UpdateWriter(IpFamily.IPV4, 1, false, true, List.of(SessionFixture.LOCAL.address()));
        JsonNode input = one.at("/input/prefixes");
        // A numeric input is a count of prefixes that is too large for MetalLB.
        List<Cidr> prefixes = input.isNumber()
                ? IntStream.range(0, input.asInt())
                        .mapToObj(i -> new Cidr(IpAddress.ofV4(i), 32))
                        .toList()
                : input.valueStream()
                        .map(text -> SessionFixture.prefix(text.asText()))
                        .toList();
        assertEquals(
                one.has("hex") ? new RouterTable().read(bytes(one)).withdrawn : prefixes,
                new RouterTable().readAll(writer.withdraw(prefixes)).withdrawn);
    }

    private static void received(JsonNode one) {
        SessionFixture fixture = SessionFixture.inOpenSent();
        fixture.session.received(bytes(one), fixture.now);
        String outcome = switch (fixture.session.state()) {
            case OPEN_CONFIRM -> "accept";
            case OPEN_SENT -> "wait for more";
            default -> fixture.outcome();
        };
        assertEquals(one.path("rfc").asText(), outcome);
    }

    private static void conversation(JsonNode one) {
        SessionFixture fixture = SessionFixture.inOpenSent();
        for (JsonNode message : one.path("messages")) {
            if (message.path("from").asText().equals("router")
                    && message.has("hex")
                    && fixture.session.state().isConnected()) {
                fixture.session.received(bytes(message), fixture.now);
                assertEquals(
                        message.at("/decoded/type").asText().equals("NOTIFICATION") ? "close" : "open",
                        fixture.outcome());
            }
        }
    }

    private static ByteBuffer bytes(JsonNode one) {
        return SessionFixture.bytes(one.path("hex").asText());
    }
}
