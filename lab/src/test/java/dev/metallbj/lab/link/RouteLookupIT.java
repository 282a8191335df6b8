package dev.metallbj.lab.link;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.run.Run;
import dev.metallbj.speaker.netlink.RouteLookup;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Looks up routes in a network namespace in which several routes cover one destination. */
@NeedsLab
class RouteLookupIT {
    private static Run run;
    private static Namespace inside;

    @BeforeAll
    static void addRoutes() {
        run = Run.begin();
        inside = NetworkSegment.create(run).addNode("a", 0, List.of("eth0")).namespace();
        inside.ipBatch(List.of(
                "link add wan type veth peer name lan",
                "link set wan up",
                "link set lan up",
                "addr add 203.0.113.1/24 dev wan",
                "addr add 203.0.113.2/24 dev wan",
                "addr add 2001:db8:7::1/64 dev wan nodad",
                "route add 203.0.113.192/26 via 203.0.113.9",
                "route add 203.0.113.200/32 dev wan",
                "route add 203.0.113.64/26 via inet6 fe80::9 dev wan",
                "route add 2001:db8:7::100/120 via 2001:db8:7::9",
                "route add 203.0.113.10/32 via 203.0.113.8 table 7",
                "rule add from 203.0.113.2 table 7",
                "route add 203.0.113.0/24 dev lan metric 9",
                "route add unreachable 198.18.0.0/15"));
    }

    @AfterAll
    static void remove() {
        run.close();
    }

    @ParameterizedTest
    @CsvSource({
        "203.0.113.1, 203.0.113.10, '', direct",
        "203.0.113.1, 203.0.113.203, '', 203.0.113.9",
        "203.0.113.1, 203.0.113.200, '', direct",
        "203.0.113.1, 203.0.113.70, '', fe80::9",
        "203.0.113.2, 203.0.113.10, '', 203.0.113.8",
        "203.0.113.1, 203.0.113.203, lan, direct",
        "203.0.113.1, 203.0.113.203, missing, none",
        "203.0.113.1, 198.18.0.1, '', none",
        "2001:db8:7::1, 2001:db8:7::10, '', direct",
        "2001:db8:7::1, 2001:db8:7::110, '', 2001:db8:7::9",
    })
    void findsTheGatewayThatTheKernelUses(String source, String destination, String device, String expected)
            throws IOException {
        assertEquals(
                expected,
                inside.call(() -> RouteLookup.find(IpAddress.parse(source), IpAddress.parse(destination), device))
                        .map(route -> route.gateway().map(IpAddress::toString).orElse("direct"))
                        .orElse("none"));
    }
}
