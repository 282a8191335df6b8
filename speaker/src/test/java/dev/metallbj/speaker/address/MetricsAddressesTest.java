package dev.metallbj.speaker.address;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.IpAddress;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetricsAddressesTest {
    @ParameterizedTest
    @CsvSource({
        ", false, 192.0.2.11",
        "192.0.2.10, true, 192.0.2.10 192.0.2.11",
        "192.0.2.10, false, 192.0.2.10",
        "localhost, false, 127.0.0.1",
        "'[:::]', false, ''",
        "'', false, all",
        "0.0.0.0, false, all",
        "::, false, all"
    })
    void includesTheNodesAddressUnlessAUserChoseTheHost(@Nullable String host, boolean isFromKubelet, String expected) {
        String selected = MetricsAddresses.select(
                        Optional.ofNullable(host), () -> isFromKubelet, () -> List.of(IpAddress.parse("192.0.2.11")))
                .map(addresses -> addresses.get().stream()
                        .map(InetAddress::getHostAddress)
                        .collect(Collectors.joining(" ")))
                .orElse("all");
        assertEquals(expected, selected);
    }
}
