package dev.metallbj.speaker.layer2.probe;

import dev.metallbj.config.IpFamily;
import dev.metallbj.election.Interfaces;
import dev.metallbj.speaker.netlink.Link;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The interfaces on which the speaker can currently reply, by IP family. Immutable. */
public record OpenInterfaces(Map<IpFamily, List<Link>> byFamily) {
    /** The value before the interfaces have been read. */
    public static final OpenInterfaces NONE = new OpenInterfaces(Map.of());

    public OpenInterfaces {
        byFamily = Map.copyOf(byFamily);
    }

    /** Returns the interfaces that are open for the family. */
    public List<Link> of(IpFamily family) {
        return byFamily.getOrDefault(family, List.of());
    }

    /** Returns the families for which the interface is open. */
    public Set<IpFamily> families(Link link) {
        return Stream.of(IpFamily.values())
                .filter(family -> of(family).stream().anyMatch(other -> other.index() == link.index()))
                .collect(Collectors.toSet());
    }

    /** Returns a copy in which the interface is open for exactly these families. */
    public OpenInterfaces with(Link link, Set<IpFamily> families) {
        Map<IpFamily, List<Link>> result = new EnumMap<>(IpFamily.class);
        for (IpFamily family : IpFamily.values()) {
            List<Link> links = new ArrayList<>(of(family));
            links.removeIf(other -> other.index() == link.index());
            if (families.contains(family)) {
                links.add(link);
            }
            links.sort(Comparator.comparingInt(Link::index));
            result.put(family, List.copyOf(links));
        }
        return new OpenInterfaces(result);
    }

    /** Returns the names of all open interfaces, in order. */
    public Set<String> names() {
        Set<String> names = new LinkedHashSet<>();
        byFamily.values().forEach(links -> links.forEach(link -> names.add(link.name())));
        return names;
    }

    /** Returns the names of the allowed interfaces that are open for the family. */
    public Set<String> names(IpFamily family, Interfaces allowed) {
        Set<String> names = new LinkedHashSet<>();
        for (Link link : of(family)) {
            if (allowed.contains(link.name())) {
                names.add(link.name());
            }
        }
        return names;
    }

    public boolean hasAny(IpFamily family, Interfaces allowed) {
        for (Link link : of(family)) {
            if (allowed.contains(link.name())) {
                return true;
            }
        }
        return false;
    }
}
