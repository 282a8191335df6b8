package dev.metallbj.controller.webhook.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.Config;
import dev.metallbj.config.InvalidTextException;
import dev.metallbj.config.Pool;
import dev.metallbj.config.address.AddressEntry;
import dev.metallbj.controller.webhook.admission.WebhookFixture.Response;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.runtime.kubernetes.model.ServicePort;
import dev.metallbj.runtime.kubernetes.model.ServiceSpec;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks that pool changes that remove assigned IPs are allowed, with warnings that name the Services. */
class PoolChangeImpactTest {
    private final WebhookFixture webhook = new WebhookFixture();

    @AfterEach
    void close() {
        webhook.close();
    }

    @Test
    void shrinkingAPoolWarnsAboutIpsOutsideIt() {
        webhook.pool("p", "{addresses: [192.0.2.0/24]}");
        webhook.service("shop", "web", 0, Map.of(), "192.0.2.200");
        webhook.service("shop", "api", 0, Map.of(), "192.0.2.10");
        webhook.service("blog", "web", 0, Map.of(), "192.0.2.254");
        assertEquals(
                List.of(
                        "IPAddressPool metallb-system/p: this change removes IPs from 2 Services after 15 s,"
                                + " unless another pool contains them by then; each Service gets"
                                + " a new IP if one is available, unless it requests the old IP or a deleted pool",
                        "Service blog/web loses 192.0.2.254",
                        "Service shop/web loses 192.0.2.200"),
                warnings("{addresses: [192.0.2.0/25]}"));
    }

    @Test
    void aServiceThatRequestsWhatIsRemovedIsPromisedNoOtherIp() {
        String pending = ", and gets no other until you change its request";
        webhook.pool("p", "{addresses: [192.0.2.0/24]}");
        webhook.pool("q", "{addresses: [198.51.100.0/24]}");
        webhook.service("shop", "ip", 0, Map.of("metallb.io/loadBalancerIPs", "192.0.2.200"), "192.0.2.200");
        webhook.service("shop", "pool", 0, Map.of("metallb.io/address-pool", "p"), "192.0.2.201");
        assertEquals(
                List.of("Service shop/ip loses 192.0.2.200" + pending, "Service shop/pool loses 192.0.2.201"),
                services(warnings("{addresses: [192.0.2.0/25]}")));
        assertEquals(
                List.of("Service shop/ip loses 192.0.2.200" + pending, "Service shop/pool loses 192.0.2.201" + pending),
                services(webhook.deletePool("p").warnings()));
    }

    @Test
    void changeThatRemovesNoIpGivesNoWarning() {
        webhook.pool("p", "{addresses: [192.0.2.0/24]}");
        webhook.service("shop", "web", 0, Map.of(), "192.0.2.200");
        webhook.service("shop", "elsewhere", 0, Map.of(), "203.0.113.9");
        webhook.service("shop", "waiting", 0, Map.of());
        assertEquals(List.of(), warnings("{addresses: [192.0.2.128/25, 192.0.2.0/25]}"));
        assertEquals(List.of(), warnings("{addresses: [192.0.2.128-192.0.2.250], autoAssign: false}"));
        assertEquals(List.of(), warnings("{addresses: [192.0.2.200/32], avoidBuggyIPs: true}"));
    }

    @Test
    void avoidBuggyIpsAndServiceAllocationCanRemoveIps() {
        webhook.pool("p", "{addresses: [192.0.2.0/24]}");
        webhook.service("shop", "zero", 0, Map.of(), "192.0.2.0");
        webhook.service("shop", "one", 0, Map.of(), "192.0.2.1");
        webhook.service("blog", "two", 0, Map.of(), "192.0.2.2");
        assertEquals(
                List.of("Service shop/zero loses 192.0.2.0"),
                services(warnings("{addresses: [192.0.2.0/24], avoidBuggyIPs: true}")));
        assertEquals(
                List.of("Service shop/one loses 192.0.2.1", "Service shop/zero loses 192.0.2.0"),
                services(warnings("{addresses: [192.0.2.0/24], serviceAllocation: {namespaces: [blog]}}")));
        webhook.namespaces.put("shop", Map.of("team", "a"));
        webhook.namespaces.put("blog", Map.of("team", "b"));
        assertEquals(
                List.of("Service blog/two loses 192.0.2.2"),
                services(warnings("{addresses: [192.0.2.0/24], serviceAllocation: {namespaceSelectors: [{matchLabels:"
                        + " {team: a}}]}}")));
    }

    @Test
    void ignoresServicesOfOtherLoadBalancers() {
        webhook.pool("p", "{addresses: [192.0.2.0/24]}");
        webhook.service("shop", "ours", 0, Map.of(), "192.0.2.200");
        Service other = webhook.service("shop", "other", 0, Map.of(), "192.0.2.201");
        other.setSpec(with(other.getSpec(), "LoadBalancer", "example.com/lb"));
        Service noLonger = webhook.service("shop", "no-longer", 0, Map.of(), "192.0.2.202");
        noLonger.setSpec(with(noLonger.getSpec(), "ClusterIP", ""));
        assertEquals(List.of("Service shop/ours loses 192.0.2.200"), services(warnings("{addresses: [192.0.2.0/25]}")));
        try (WebhookFixture classed = new WebhookFixture("example.com/lb")) {
            classed.services.addAll(webhook.services);
            classed.pool("p", "{addresses: [192.0.2.0/24]}");
            assertEquals(
                    List.of("Service shop/other loses 192.0.2.201"),
                    services(classed.pool("p", "{addresses: [192.0.2.0/25]}").warnings()));
        }
    }

    @Test
    void deletingAPoolWarnsAboutAllItsIps() {
        webhook.pool("p", "{addresses: [192.0.2.0/24]}");
        webhook.pool("q", "{addresses: [198.51.100.0/24]}");
        Map<String, String> shared = Map.of("metallb.io/allow-shared-ip", "key");
        webhook.service("shop", "a", 0, shared, "192.0.2.1");
        Service b = webhook.service("shop", "b", 1, shared, "192.0.2.1");
        b.setSpec(onPort(b.getSpec(), 443));
        webhook.service("shop", "c", 0, Map.of(), "192.0.2.2");
        webhook.service("shop", "q", 0, Map.of(), "198.51.100.2");
        Response response = webhook.deletePool("p");
        assertTrue(response.allowed());
        assertEquals(
                List.of(
                        "IPAddressPool metallb-system/p: deleting it removes IPs from 3 Services after 30 s, unless"
                                + " another pool contains them by then; each Service gets a new IP if one is available,"
                                + " unless it requests the old IP or a deleted pool",
                        "Service shop/a loses 192.0.2.1",
                        "Service shop/b loses 192.0.2.1",
                        "Service shop/c loses 192.0.2.2"),
                response.warnings());
        assertEquals(
                List.of("Service shop/q loses 198.51.100.2"),
                services(webhook.deletePool("q").warnings()));
    }

    @Test
    void namesTenServicesAndCountsTheRest() {
        webhook.pool("p", "{addresses: ['2001:db8::/64', 192.0.2.0/24]}");
        String namespace = "s".repeat(63);
        for (int i = 0; i < 12; i++) {
            String name = "%02d".formatted(i) + "x".repeat(61);
            Service service = webhook.service(
                    namespace,
                    name,
                    i,
                    Map.of(),
                    "192.0.2.1" + i,
                    "2001:db8::aaaa:bbbb:cccc:%04x".formatted(0xdd00 + i));
            service.setSpec(dual(service.getSpec()));
        }
        List<String> warnings = webhook.deletePool("p").warnings();
        assertEquals(12, warnings.size());
        assertTrue(warnings.getFirst().contains("removes IPs from 12 Services"), warnings.getFirst());
        assertEquals(
                "Service " + namespace + "/00" + "x".repeat(61) + " loses 192.0.2.10, 2001:db8::aaaa:bbbb:cccc:dd00",
                warnings.get(1));
        assertEquals("and 2 more Services", warnings.get(11));
        assertTrue(warnings.stream().allMatch(warning -> warning.length() <= 256));
        assertTrue(warnings.stream().mapToInt(String::length).sum() <= 4_096);
    }

    @Test
    void noIpIsRemovedWhileOtherPoolsAreInvalid() {
        webhook.pool("p", "{addresses: [192.0.2.0/24]}");
        webhook.pool("q", "{addresses: [198.51.100.0/24]}");
        webhook.pool("r", "{addresses: [203.0.113.0/24]}");
        webhook.stored("r").setSpec(webhook.stored("q").getSpec());
        webhook.service("shop", "web", 0, Map.of(), "192.0.2.200");
        String problem = "until this is corrected: IPAddressPool metallb-system/r: spec.addresses[0]"
                + " \"198.51.100.0/24\" overlaps \"198.51.100.0/24\"";
        List<String> warnings = warnings("{addresses: [192.0.2.0/25]}");
        assertTrue(
                warnings.getFirst()
                        .startsWith(
                                "IPAddressPool metallb-system/p can assign IPs, but no Service loses an IP " + problem),
                warnings::toString);
        assertEquals(2, warnings.size(), "one, continued");
        warnings = webhook.deletePool("p").warnings();
        assertTrue(
                warnings.getFirst()
                        .startsWith("IPAddressPool metallb-system/p: its Services keep their IPs, which restarted"
                                + " speakers do not announce, " + problem),
                warnings::toString);
        assertEquals(2, warnings.size(), "one, continued");
    }

    @Test
    void evaluatesTenThousandServicesQuickly() {
        webhook.pool("p", "{addresses: [198.18.0.0/16]}");
        webhook.pool("q", "{addresses: [198.19.0.0/16]}");
        for (int i = 0; i < 10_000; i++) {
            webhook.service("shop", "web-" + i, i, Map.of(), "198.18." + i / 250 + "." + i % 250);
        }
        Config whole = config("198.18.0.0/16");
        Config smaller = config("198.18.0.0-198.18.35.255");
        Config without = config();
        for (String what : List.of("cold", "warm")) {
            System.out.printf(
                    "10,000 Services, %s, CPU time: a change that moves 1,000: %d ms, one that moves none: %d ms, a deletion:"
                            + " %d ms%n",
                    what,
                    cpuMillis(whole, smaller, 1_000),
                    cpuMillis(smaller, whole, 0),
                    cpuMillis(whole, without, 10_000));
        }
        List<String> warnings = webhook.deletePool("p").warnings();
        assertTrue(warnings.getFirst().contains("removes IPs from 10000 Services"), warnings::toString);
        assertEquals("and 9990 more Services", warnings.getLast());
    }

    /** Uses this thread's CPU time, which does not depend on the machine's load. */
    private long cpuMillis(Config before, Config after, int moving) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long start = threads.getCurrentThreadCpuTime();
        List<Service> affected = new PoolChangeImpact(before.pool("p"), after.pool("p")).affected(webhook.services);
        assertEquals(
                moving, PoolChangeImpact.find(affected, "", after, Map.of()).size());
        long millis = (threads.getCurrentThreadCpuTime() - start) / 1_000_000;
        assertTrue(millis < 5_000, () -> millis + " ms");
        return millis;
    }

    private static Config config(String... addresses) {
        List<Pool> pools = new ArrayList<>();
        try {
            for (String entry : addresses) {
                pools.add(new Pool("p", Map.of(), List.of(AddressEntry.parse(entry)), true, false, Optional.empty()));
            }
            pools.add(new Pool(
                    "q", Map.of(), List.of(AddressEntry.parse("198.19.0.0/16")), true, false, Optional.empty()));
        } catch (InvalidTextException e) {
            throw new IllegalArgumentException(e);
        }
        return new Config(pools, List.of());
    }

    private List<String> warnings(String spec) {
        String before = WebhookFixture.text(webhook.stored("p").getSpec());
        Response response = webhook.pool("p", spec);
        assertTrue(response.allowed(), response::toString);
        // Restores the pool, so that each change starts from the same state.
        webhook.pool("p", before);
        return response.warnings();
    }

    private static List<String> services(List<String> warnings) {
        return warnings.isEmpty() ? warnings : warnings.subList(1, warnings.size());
    }

    private static ServiceSpec with(ServiceSpec spec, String type, String lbClass) {
        return new ServiceSpec(
                type,
                spec.clusterIP(),
                spec.clusterIPs(),
                spec.ipFamilies(),
                spec.ipFamilyPolicy(),
                spec.externalTrafficPolicy(),
                "",
                lbClass,
                spec.ports(),
                Map.of());
    }

    private static ServiceSpec onPort(ServiceSpec spec, int port) {
        return new ServiceSpec(
                spec.type(),
                spec.clusterIP(),
                spec.clusterIPs(),
                spec.ipFamilies(),
                spec.ipFamilyPolicy(),
                spec.externalTrafficPolicy(),
                "",
                "",
                List.of(new ServicePort("", "TCP", port)),
                Map.of());
    }

    private static ServiceSpec dual(ServiceSpec spec) {
        return new ServiceSpec(
                spec.type(),
                spec.clusterIP(),
                List.of(spec.clusterIP(), "2001:db8:18::1"),
                List.of("IPv4", "IPv6"),
                "RequireDualStack",
                spec.externalTrafficPolicy(),
                "",
                "",
                spec.ports(),
                Map.of());
    }
}
