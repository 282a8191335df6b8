package dev.metallbj.speaker.netlink;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.netlink.wire.RouteMessage.AddressState;
import dev.metallbj.speaker.netlink.wire.RouteMessage.LinkState;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a floating IP is neither the sender of a request nor the target of other speakers' probes. */
class OwnAddressesTest {
    private static final IpAddress GATEWAY = IpAddress.parse("192.0.2.1");
    private static final Map<String, Integer> FLAGS = Map.of("secondary", 0x01, "deprecated", 0x20);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # The interface's addresses, oldest first | The Node's | Sender | Probe target
            192.0.2.5/32, 192.0.2.12/24               |              | 192.0.2.12 | 192.0.2.12
            192.0.2.12/24, 192.0.2.5/24 secondary     |              | 192.0.2.12 | 192.0.2.12
            192.0.2.5/25 deprecated, 192.0.2.12/24    |              | 192.0.2.12 | 192.0.2.12
            192.0.2.12/24, 192.0.2.5/25               |              | 192.0.2.12 | 192.0.2.12
            192.0.2.5/24, 192.0.2.12/24 secondary     | 192.0.2.12   | 192.0.2.12 | 192.0.2.12
            192.0.2.5/32, 192.0.2.12/32               | 192.0.2.12   | 192.0.2.12 | 192.0.2.12
            203.0.113.2/24, 192.0.2.12/24             | 203.0.113.2  | 192.0.2.12 | 203.0.113.2
            192.0.2.5/32                              | 203.0.113.2  |            |
            2001:db8::5/64, 2001:db8::12/64           | 2001:db8::12 |            | 2001:db8::12
            2001:db8::5/64, fe80::1/64, fe80::ff:fe00:2/64 |         |            | fe80::ff:fe00:2
            fe80::12/64, fe80::99/64 deprecated       |              |            | fe80::12
            """)
    void choosesAnAddressThatStays(
            String addresses, @Nullable String node, @Nullable String sender, @Nullable String target) {
        LinkTable table = new LinkTable(InterfaceExcludes.defaults());
        table.put(new LinkState(
                2, "eth0", 1, 0x3, Optional.of(MacAddress.parse("02:00:00:00:00:02")), 6, true, 0, 0, "", ""));
        for (String address : addresses.split(", ", -1)) {
            String[] words = address.split("[/ ]", -1);
            int flags = FLAGS.getOrDefault(words[words.length - 1], 0);
            table.put(new AddressState(2, IpAddress.parse(words[0]), Integer.parseInt(words[1]), flags));
        }
        Links links = table.snapshot().links();
        Link eth0 = links.byName("eth0").orElseThrow();

        OwnAddresses own = new OwnAddresses(links, parse(node).stream().toList());

        assertEquals(parse(sender), own.sender(eth0, GATEWAY));
        assertEquals(parse(target), own.probeTarget(eth0));
    }

    private static Optional<IpAddress> parse(@Nullable String ip) {
        return Optional.ofNullable(ip).map(IpAddress::parse);
    }
}
