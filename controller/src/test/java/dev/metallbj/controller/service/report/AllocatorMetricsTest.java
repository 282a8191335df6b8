package dev.metallbj.controller.service.report;

import static dev.metallbj.controller.service.plan.PlanFixtures.pool;
import static dev.metallbj.controller.service.plan.PlanFixtures.svc;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.service.plan.ServicePlanner;
import dev.metallbj.runtime.metrics.ExpositionText;
import dev.metallbj.runtime.metrics.Metrics;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pins the pool metrics, which dashboards written for MetalLB rely on. */
class AllocatorMetricsTest {
    private final Metrics metrics = new Metrics();
    private final AllocatorMetrics allocatorMetrics = new AllocatorMetrics(metrics);
    private final Allocator allocator = new Allocator();
    private final ServicePlanner planner = new ServicePlanner(allocator, "", Duration.ZERO);

    /** One dual-stack Service has its own addresses, and three IPv4 Services share one. */
    @BeforeEach
    void allocate() {
        allocator.setPools(List.of(pool("lan", "203.0.113.8/29", "2001:db8::/123")), Map.of());
        planner.plan(svc("dual").requireDual().view(), 0);
        for (int port : new int[] {25, 465, 587}) {
            planner.plan(
                    svc("mail-" + port)
                            .annotated(Map.of("metallb.io/allow-shared-ip", "mail"))
                            .port(port)
                            .view(),
                    0);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            addresses_total             | 40 | Number of usable IP addresses, per pool
            ipv4_addresses_total        | 8  | Number of usable IPV4 addresses, per pool
            ipv6_addresses_total        | 32 | Number of usable IPV6 addresses, per pool
            addresses_in_use_total      | 3  | Number of IP addresses in use, per pool
            addresses_in_use            | 3  | Number of IP addresses in use, per pool
            ipv4_addresses_in_use_total | 2  | Number of IPV4 addresses in use, per pool
            ipv6_addresses_in_use_total | 1  | Number of IPV6 addresses in use, per pool
            services_allocated_total    | 4  | Number of services allocated, per pool
            """)
    void nameHelpTypeAndValue(String suffix, int value, String help) throws IOException {
        String name = "metallb_allocator_" + suffix;
        String expected = "# HELP %1$s %2$s\n# TYPE %1$s gauge\n%1$s{pool=\"lan\"} %3$d\n".formatted(name, help, value);
        String scrape = scrape();
        assertTrue(scrape.contains(expected), scrape);
    }

    @Test
    void aSharedAddressIsInUseUntilItsLastServiceIsDeleted() throws IOException {
        planner.forget(svc("mail-25").key());
        planner.forget(svc("mail-465").key());
        assertEquals(3, value("addresses_in_use_total"));
        planner.forget(svc("mail-587").key());
        assertEquals(2, value("addresses_in_use_total"));
        assertEquals(40, value("addresses_total"));
    }

    @Test
    void theTotalSaturatesInsteadOfOverflowing() throws IOException {
        allocator.setPools(List.of(pool("lan", "203.0.113.8/29", "2001:db8::/48")), Map.of());
        assertEquals(0x1p63, value("addresses_total"));
    }

    @Test
    void theSeriesOfADeletedPoolDisappear() throws IOException {
        assertEquals(8, ExpositionText.parse(scrape()).series().size());
        allocator.setPools(List.of(), Map.of());
        assertEquals("", scrape());
    }

    private double value(String suffix) throws IOException {
        return ExpositionText.parse(scrape()).value("metallb_allocator_" + suffix + "{pool=\"lan\"}");
    }

    private String scrape() throws IOException {
        allocatorMetrics.update(allocator.counters());
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        metrics.writeTo(out);
        return out.toString(UTF_8);
    }
}
