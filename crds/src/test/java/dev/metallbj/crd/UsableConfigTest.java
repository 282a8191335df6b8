package dev.metallbj.crd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.config.Pool;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks what a running speaker and one that has just started use while an object is invalid. */
class UsableConfigTest {
    private static final String BAD_SELECTOR = "nodeSelectors: [{matchLabels: {'not a label': a}}]";

    private final Map<String, IPAddressPool> pools = new HashMap<>();
    private final Map<String, L2Advertisement> advertisements = new HashMap<>();
    private final Map<String, Instant> created = new HashMap<>();
    private Config running = Config.EMPTY;

    @Test
    void validObjectsGiveTheValidConfiguration() {
        pool("lan", "addresses: [192.0.2.0/25]");
        pool("dmz", "addresses: [192.0.2.128/25]");
        advertisement("lan", "ipAddressPools: [lan]");
        ParsedConfig parsed = ConfigParser.parse(pools.values(), advertisements.values());
        assertEquals(assertInstanceOf(ParsedConfig.Valid.class, parsed).config(), running);
        assertEquals("none", poolOf("lan", "203.0.113.1"));
        assertEquals("dmz", poolOf("lan", "192.0.2.200"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            new   | addresses: [192.0.2.210/32], autoAssign: false
            new   | addresses: [192.0.2.0/24, '2001:db8::/32']
            new   | addresses: [192.0.2.200-192.0.2.220]
            new   | addresses: [192.0.2.9-192.0.2.1]
            new   | addresses: []
            older | addresses: [192.0.2.0/24]
            older | addresses: [192.0.2.0/28, 192.0.2.205-192.0.2.215]
            lan   | addresses: [192.0.2.0/24, '2001:db8::/64']
            lan   | addresses: [192.0.2.200-192.0.2.220, '2001:db8::/64', 192.0.2.205/32]
            lan   | addresses: [192.0.2.200-192.0.2.220, '2001:db8::/64', 192.0.2.300/32]
            lan   | addresses: [192.0.2.200-192.0.2.220, '2001:db8::/640']
            lan   | addresses: [192.0.2.200-192.0.2.2200]
            lan   | addresses: [192.0.2.200/29], serviceAllocation: {namespaces: [a, a]}
            """)
    void anInvalidPoolMovesNoIpToAnotherPool(String name, String spec) {
        pool("older", "addresses: [192.0.2.0/28]");
        pool("lan", "addresses: [192.0.2.200-192.0.2.220, '2001:db8::/64']");
        pool(name, spec);

        assertInstanceOf(ParsedConfig.Invalid.class, ConfigParser.parse(pools.values(), List.of()));
        assertEquals(started(), running);
        assertEquals("older", poolOf("older", "192.0.2.1"));
        assertEquals("lan", poolOf("lan", "192.0.2.210"));
        assertEquals("lan", poolOf("lan", "192.0.2.220", "2001:db8::1"));
    }

    @Test
    void withoutItsAssigningPoolAnIpBelongsToTheOldestPoolThatContainsIt() {
        pool("c", "addresses: [192.0.2.0-192.0.2.10]");
        pool("b", "addresses: [192.0.2.10-192.0.2.30, '2001:db8::/64']");
        pool("a", "addresses: [192.0.2.20-192.0.2.40]");

        assertEquals("c", poolOf("", "192.0.2.10"));
        assertEquals("b", poolOf("deleted", "192.0.2.20"));
        assertEquals("b", poolOf("", "192.0.2.10", "2001:db8::1"));
        assertEquals("none", poolOf("", "192.0.2.41"));
    }

    @Test
    void anIpNeverBelongsToThePoolInItsAnnotationIfOnlyAnotherPoolContainsIt() {
        pool("private", "addresses: [192.0.2.0/24]");
        pool("public", "addresses: [203.0.113.0/24, oops]");
        assertEquals("private", poolOf("public", "192.0.2.1"));
    }

    @Test
    void validChangesReachRunningSpeakersWhileAnotherObjectIsInvalid() {
        pool("lan", "addresses: [192.0.2.0/24]");
        advertisement("lan", "interfaces: [eth0]");
        advertisement("deleted", "");
        pool("bad", "addresses: [oops]");
        advertisement("bad", BAD_SELECTOR);
        Config before = running;

        advertisements.remove("deleted");
        advertisement("lan", "interfaces: [eth1]");
        pool("dmz", "addresses: [203.0.113.0/24]");

        assertNotEquals(before, running);
        assertEquals(started(), running);
        assertEquals(List.of("lan"), names(running));
    }

    @Test
    void onlyARunningSpeakerKeepsTheLastValidVersionOfAnAdvertisement() {
        advertisement("edited", "interfaces: [eth0]");
        advertisement("other", "");
        Config before = running;

        advertisement("edited", BAD_SELECTOR);
        assertEquals(before, running);
        assertEquals(List.of("other"), names(started()));

        advertisements.remove("edited");
        update();
        assertEquals(started(), running);
    }

    private void pool(String name, String spec) {
        created.putIfAbsent(name, Instant.EPOCH.plusSeconds(created.size()));
        String yaml =
                "metadata: {name: %s, creationTimestamp: '%s'}\nspec: {%s}".formatted(name, created.get(name), spec);
        pools.put(name, ResourceYaml.SERIALIZATION.unmarshal(yaml, IPAddressPool.class));
        update();
    }

    private void advertisement(String name, String spec) {
        String yaml = "metadata: {name: %s}\nspec: {%s}".formatted(name, spec);
        advertisements.put(name, ResourceYaml.SERIALIZATION.unmarshal(yaml, L2Advertisement.class));
        update();
    }

    private void update() {
        running = ConfigParser.parseUsable(pools.values(), advertisements.values(), running.advertisements());
    }

    private Config started() {
        return ConfigParser.parseUsable(pools.values(), advertisements.values(), List.of());
    }

    private String poolOf(String assignedFrom, String... ips) {
        return running.poolOf(Stream.of(ips).map(IpAddress::parse).toList(), assignedFrom)
                .map(Pool::name)
                .orElse("none");
    }

    private static List<String> names(Config config) {
        return config.advertisements().stream().map(Layer2Advertisement::name).toList();
    }
}
