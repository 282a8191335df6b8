package dev.metallbj.speaker.layer2.listen;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpRange;
import dev.metallbj.config.Pool;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CaptureFilterTest {
    private static final IpAddress NODE_V4 = IpAddress.parse("192.0.2.11");
    private static final IpAddress NODE_V6 = IpAddress.parse("2001:db8::11");

    /** Replacing the filter drops the client requests that arrive during the change. */
    @Test
    void filterDoesNotChangeWhileNodesAreProbed() {
        Config config = pool("198.51.100.0", "198.51.100.255");
        List<Cidr> before = CaptureFilter.blocks(config, List.of(), Set.of());
        assertEquals(before, CaptureFilter.blocks(config, List.of(), Set.of(NODE_V4)));
    }

    @Test
    void capturesProbedNodeAddressesWhenNothingIsAnnounced() {
        Config config = pool("198.51.100.0", "198.51.100.255");
        assertEquals(
                List.of(new Cidr(IpAddress.parse("198.51.100.0"), 24), new Cidr(NODE_V6, 128)),
                CaptureFilter.blocks(config, List.of(), Set.of(NODE_V4, NODE_V6)));
    }

    private static Config pool(String first, String last) {
        IpRange range = new IpRange(IpAddress.parse(first), IpAddress.parse(last));
        return new Config(
                List.of(new Pool("pool", Map.of(), List.of(range), true, false, Optional.empty())), List.of());
    }
}
