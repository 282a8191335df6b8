package dev.metallbj.speaker.bgp.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.bgp.state.LocalEndpoint;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.netlink.InterfaceExcludes;
import dev.metallbj.speaker.netlink.LinkTable;
import dev.metallbj.speaker.netlink.wire.RouteMessage.AddressState;
import dev.metallbj.speaker.netlink.wire.RouteMessage.LinkState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which address of the session's interface becomes the next hop of the other family, and the router ID. */
class AddressSelectorTest {
    private static final Map<String, Integer> FLAGS = Map.of("secondary", 0x01, "temporary", 0x01, "deprecated", 0x20);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # Interface | Its addresses, oldest first           | The Node's  | Next hop      | Router ID
            eth0   | 2001:db8::3/64, 2001:db8::/128              |             | 2001:db8::3   | 203.0.113.3
            eth0   | 2001:db8::2/64, 2001:db8::3/64              | 2001:db8::3 | 2001:db8::3   | 203.0.113.3
            eth0   | 2001:db8::2/128, 2001:db8::3/128            | 2001:db8::3 | 2001:db8::3   | 203.0.113.3
            eth0   | 2001:db8::2/64 temporary, 2001:db8::3/64    |             | 2001:db8::3   | 203.0.113.3
            eth0   | 2001:db8::3/64 deprecated, 2001:db8:1::3/128 |            | 2001:db8:1::3 | 203.0.113.3
            eth0   | 2001:db8::/128 unlisted, 2001:db8::3/64     |             | 2001:db8::3   | 203.0.113.3
            eth0   | fe80::1/64, fe80::ff:fe00:2/64              |             | fe80::ff:fe00:2 | 203.0.113.3
            eth0   | 192.0.2.2/32, 192.0.2.3/24                  |             | 192.0.2.3     | 192.0.2.3
            eth0   | 192.0.2.3/24, 192.0.2.2/24 secondary        |             | 192.0.2.3     | 192.0.2.3
            eth0   | 192.0.2.2/24, 192.0.2.3/24 secondary        | 192.0.2.3   | 192.0.2.3     | 192.0.2.3
            eth0   | 192.0.2.2/32                                |             | 192.0.2.2     |
            dummy0 | 192.0.2.2/32, 192.0.2.3/32                  | 192.0.2.3   | 192.0.2.3     | 192.0.2.3
            dummy0 | 2001:db8::3/64, 2001:db8::/128              |             | 2001:db8::3   | 203.0.113.3
            """)
    void prefersAnAddressThatStays(
            String link, String addresses, @Nullable String node, String nextHop, @Nullable String routerId) {
        LinkTable table = new LinkTable(InterfaceExcludes.defaults());
        table.put(new LinkState(
                2, link, 1, 0x3, Optional.of(MacAddress.parse("02:00:00:00:00:02")), 6, true, 0, 0, "", ""));
        List<IpAddress> present = new ArrayList<>();
        for (String address : addresses.split(", ", -1)) {
            String[] words = address.split("[/ ]", -1);
            present.add(IpAddress.parse(words[0]));
            if (!address.endsWith("unlisted")) {
                int flags = FLAGS.getOrDefault(words[words.length - 1], 0);
                table.put(new AddressState(2, present.getLast(), Integer.parseInt(words[1]), flags));
            }
        }
        IpAddress source = IpAddress.parse(present.getFirst().isV4() ? "2001:db8:2::3" : "203.0.113.3");

        LocalEndpoint local = new AddressSelector(
                        table.snapshot(), parse(node).stream().toList())
                .select(source, link, present, true);

        assertEquals(IpAddress.parse(nextHop), local.others().getFirst());
        assertEquals(parse(routerId), local.routerId());
    }

    private static Optional<IpAddress> parse(@Nullable String ip) {
        return Optional.ofNullable(ip).map(IpAddress::parse);
    }
}
