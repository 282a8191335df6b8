package dev.metallbj.controller.bootstrap.values;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.config.ConfigProblem;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpRange;
import dev.metallbj.config.Pool;
import dev.metallbj.crd.ConfigParser;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.crd.L2Advertisement;
import dev.metallbj.crd.ParsedConfig;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The parts of a pool or advertisement that the chart values control. Two instances are equal if they differ only in
 * whether defaults are written out. Pure.
 *
 * @param spec an {@link IPAddressPool.Spec} or an {@link L2Advertisement.Spec}
 * @param ranges the valid entries of a pool's addresses; empty for an advertisement
 * @param problems the errors that do not depend on other objects
 */
record ObjectContent(
        ValuesObjectName name,
        Map<String, String> labels,
        Map<String, String> annotations,
        Record spec,
        List<IpRange> ranges,
        List<ConfigProblem> problems) {

    private static final ObjectMapper MAPPER = new ObjectMapper();

    /** Reads the metadata and the spec of an object that matches its CRD's schema. */
    static ObjectContent of(ValuesObjectName name, JsonNode metadata, JsonNode specOrMissing) {
        JsonNode json = specOrMissing.isObject() ? specOrMissing : MAPPER.createObjectNode();
        Map<String, String> labels = strings(metadata.path("labels"));
        Map<String, String> annotations = strings(metadata.path("annotations"));
        if (name.kind() == ObjectKind.ADVERTISEMENT) {
            L2Advertisement advertisement = new L2Advertisement();
            advertisement.getMetadata().setName(name.name());
            advertisement.setSpec(MAPPER.convertValue(json, L2Advertisement.Spec.class));
            List<ConfigProblem> problems = ConfigParser.problems(advertisement);
            return new ObjectContent(name, labels, annotations, advertisement.getSpec(), List.of(), problems);
        }
        IPAddressPool.Spec spec = MAPPER.convertValue(json, IPAddressPool.Spec.class);
        List<IpRange> ranges = spec.addresses().stream()
                .flatMap(entry -> parseEntry(name, entry))
                .toList();
        List<ConfigProblem> problems =
                parse(name, spec) instanceof ParsedConfig.Invalid invalid ? invalid.problems() : List.of();
        return new ObjectContent(name, labels, annotations, spec, ranges, problems);
    }

    private static Map<String, String> strings(JsonNode map) {
        Map<String, String> strings = new HashMap<>();
        map.properties()
                .forEach(entry -> strings.put(entry.getKey(), entry.getValue().asText()));
        return Map.copyOf(strings);
    }

    private static Stream<IpRange> parseEntry(ValuesObjectName name, String entry) {
        return parse(name, new IPAddressPool.Spec(List.of(entry), true, false, null))
                        instanceof ParsedConfig.Valid valid
                ? valid.config().pools().getFirst().ranges().stream()
                : Stream.empty();
    }

    private static ParsedConfig parse(ValuesObjectName name, IPAddressPool.Spec spec) {
        IPAddressPool pool = new IPAddressPool();
        pool.getMetadata().setName(name.name());
        pool.setSpec(spec);
        return ConfigParser.parse(List.of(pool), List.of());
    }

    /** Returns the first range that overlaps a pool with another name. */
    Optional<IpRange> findOverlap(ObjectContent other) {
        return name.equals(other.name)
                ? Optional.empty()
                : ranges.stream()
                        .filter(range -> other.ranges.stream().anyMatch(range::overlaps))
                        .findFirst();
    }

    boolean overlaps(ObjectContent other) {
        return findOverlap(other).isPresent();
    }

    /** Returns whether this is a pool and the given ranges contain all of its addresses. */
    boolean isCoveredBy(List<IpRange> others) {
        List<IpRange> sorted =
                others.stream().sorted(Comparator.comparing(IpRange::first)).toList();
        return !ranges.isEmpty() && ranges.stream().allMatch(range -> covers(sorted, range));
    }

    private static boolean covers(List<IpRange> sorted, IpRange range) {
        IpAddress next = range.first();
        for (IpRange other : sorted) {
            if (other.contains(next)) {
                if (other.contains(range.last())) {
                    return true;
                }
                next = other.last().next();
            }
        }
        return false;
    }

    /** Returns whether replacing the previous version with this one can neither take an IP nor stop an announcement. */
    boolean onlyExtends(ObjectContent previous) {
        if (!labels.equals(previous.labels)) {
            return false;
        }
        if (spec instanceof IPAddressPool.Spec now && previous.spec instanceof IPAddressPool.Spec before) {
            var withOldAddresses = new IPAddressPool.Spec(
                    before.addresses(), now.autoAssign(), now.avoidBuggyIPs(), now.serviceAllocation());
            return withOldAddresses.equals(before) && previous.isCoveredBy(ranges);
        }
        return spec.equals(previous.spec);
    }

    /** Returns whether this has the spec and all labels of an existing object. Advertisements select pools by label. */
    boolean matches(ObjectContent existing) {
        return spec.equals(existing.spec) && labels.entrySet().containsAll(existing.labels.entrySet());
    }

    /** Returns the parsed form if this is a valid pool. */
    Optional<Pool> toPool() {
        return spec instanceof IPAddressPool.Spec pool && parse(name, pool) instanceof ParsedConfig.Valid valid
                ? valid.config().pool(name.name())
                : Optional.empty();
    }
}
