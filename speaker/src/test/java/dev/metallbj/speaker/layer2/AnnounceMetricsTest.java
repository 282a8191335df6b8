package dev.metallbj.speaker.layer2;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.netlink.Links;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pins the layer 2 metrics, which dashboards written for MetalLB rely on. */
class AnnounceMetricsTest {
    private static final String IPV4 = "198.51.100.21";
    private static final String IPV6 = "2001:db8::21";

    private final AnnouncerFixture bench = new AnnouncerFixture();

    /** Announces a dual-stack Service and completes its five gratuitous rounds. */
    @BeforeEach
    void announce() {
        bench.links = new Links(List.of(AnnouncerFixture.dualStack(2, "eth0", "02:00:5e:10:00:02")), Map.of());
        bench.cluster.service("mail", IPV4, IPV6);
        bench.advance(Duration.ofSeconds(5));
        bench.published.get().counters(IpAddress.parse(IPV4)).requests().add(7);
        bench.published.get().counters(IpAddress.parse(IPV4)).responses().add(6);
    }

    @Test
    void announcedHasOneSeriesForEachAddress() throws IOException {
        String series =
                "metallb_speaker_announced{ip=\"%s\",node=\"node-1\",protocol=\"layer2\",service=\"default/mail\"} 1";
        assertEquals(
                List.of(
                        "# HELP metallb_speaker_announced Services being announced from this node. This is desired"
                                + " state, it does not guarantee that the routing protocols have converged.",
                        "# TYPE metallb_speaker_announced gauge",
                        series.formatted(IPV4),
                        series.formatted(IPV6)),
                scrape("metallb_speaker_announced"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            requests_received | 7  | Number of layer2 requests received for owned IPs
            responses_sent    | 6  | Number of layer2 responses sent for owned IPs in response to requests
            gratuitous_sent   | 10 | Number of gratuitous layer2 packets sent for owned IPs as a result of failovers
            """)
    void countersHaveNoTotalSuffix(String suffix, int value, String help) throws IOException {
        String name = "metallb_layer2_" + suffix;
        assertEquals(
                List.of(
                        "# HELP " + name + " " + help,
                        "# TYPE " + name + " counter",
                        name + "{ip=\"" + IPV4 + "\"} " + value),
                scrape(name).subList(0, 3));
    }

    @Test
    void anIpv6RoundIsOnePacketAndACounterAtZeroIsOmitted() throws IOException {
        assertEquals(List.of("metallb_layer2_gratuitous_sent{ip=\"" + IPV6 + "\"} 5"), scrape("{ip=\"" + IPV6 + "\"}"));
    }

    @Test
    void allSeriesOfAWithdrawnAddressDisappear() throws IOException {
        bench.cluster.service("mail", IPV6);
        bench.serviceChanged("mail");
        assertEquals(List.of(), scrape(IPV4));
        bench.cluster.services.clear();
        bench.serviceChanged("mail");
        assertEquals(List.of(), scrape(IPV6));
    }

    /** Returns the lines of a scrape that contain the text. */
    private List<String> scrape(String text) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        bench.metrics.writeTo(out);
        return out.toString(UTF_8).lines().filter(line -> line.contains(text)).toList();
    }
}
