package dev.metallbj.speaker.layer2.packet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.config.IpAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A snapshot for tests; an address with no interface names is announced on all. */
final class FakeAnnouncedAddresses implements AnnouncedAddresses {
    static final FakeAnnouncedAddresses NOTHING = new FakeAnnouncedAddresses(IpMap.empty());

    private static final Set<String> NOWHERE = Set.of("-");

    private final IpMap<Set<String>> byIp;

    private FakeAnnouncedAddresses(IpMap<Set<String>> byIp) {
        this.byIp = byIp;
    }

    static FakeAnnouncedAddresses on(String ip, String... interfaceNames) {
        return NOTHING.and(ip, interfaceNames);
    }

    /** Parses {@code announced} in the vectors, which gives {@code "all"} or a list of interface names for each IP. */
    static FakeAnnouncedAddresses of(JsonNode list) {
        FakeAnnouncedAddresses announced = NOTHING;
        for (JsonNode entry : list) {
            List<String> names = new ArrayList<>();
            entry.get("interfaces").forEach(name -> names.add(name.textValue()));
            if (names.isEmpty()) {
                assertEquals("all", entry.get("interfaces").textValue());
            }
            announced = announced.and(entry.get("ip").textValue(), names.toArray(new String[0]));
        }
        return announced;
    }

    FakeAnnouncedAddresses and(String ip, String... interfaceNames) {
        IpAddress address = IpAddress.parse(ip);
        Set<String> names = Set.of(interfaceNames);
        Set<String> earlier = byIp.getOrDefault(address.high(), address.low(), names);
        return new FakeAnnouncedAddresses(byIp.with(address, union(earlier, names)));
    }

    private static Set<String> union(Set<String> a, Set<String> b) {
        if (a.isEmpty() || b.isEmpty()) {
            return Set.of();
        }
        Set<String> both = new HashSet<>(a);
        both.addAll(b);
        return both;
    }

    @Override
    public Presence presence(long high, long low, String interfaceName) {
        return byIp.contains(high, low)
                ? presence(byIp.getOrDefault(high, low, NOWHERE), interfaceName)
                : Presence.NOWHERE;
    }

    private static Presence presence(Set<String> names, String interfaceName) {
        return names.isEmpty() || names.contains(interfaceName) ? Presence.HERE : Presence.ELSEWHERE;
    }

    @Override
    public boolean watches(long high, long low) {
        return byIp.contains(high, low);
    }
}
