package dev.metallbj.controller.service.request;

import dev.metallbj.config.HomeNode;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.text.EventReason;
import dev.metallbj.text.Truncation;
import dev.metallbj.text.Whitespace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The MetalLB annotations of a Service (behaviour 3). If both prefixes are present, the new one applies, even with an
 * empty value. An empty string means that an annotation is not set.
 *
 * @param loadBalancerIps the requested IPs, as written
 * @param addressPool {@code address-pool}, without surrounding whitespace
 * @param allowSharedIp {@code allow-shared-ip}, as written; whitespace is significant, as in MetalLB
 * @param mixedBackends {@code metallb.io/allow-mixed-backends}, without surrounding whitespace
 * @param allocatedFrom {@code metallb.io/ip-allocated-from-pool}, which the controller wrote
 * @param legacyAllocatedFrom {@code metallb.universe.tf/ip-allocated-from-pool}, a pool preference for a Service
 *     without an IP
 * @param deprecated the known keys with the old prefix, sorted
 * @param overridden the deprecated keys that have no effect because the new key has another value
 * @param unknown the unrecognized keys with either prefix, sorted
 */
public record ServiceAnnotations(
        String loadBalancerIps,
        String addressPool,
        String allowSharedIp,
        String mixedBackends,
        Optional<String> allocatedFrom,
        Optional<String> legacyAllocatedFrom,
        List<String> deprecated,
        List<String> overridden,
        List<String> unknown) {
    /** The current prefix, which the controller reads and writes. */
    public static final String PREFIX = "metallb.io/";

    /** The deprecated prefix of MetalLB before 0.15, which the controller still reads. */
    public static final String OLD_PREFIX = "metallb.universe.tf/";

    /** The key that the controller writes, with the pool's name. */
    public static final String ALLOCATED_FROM = PREFIX + "ip-allocated-from-pool";

    private static final String FORMERLY_FROM = OLD_PREFIX + "ip-allocated-from-pool";

    // The names of the request annotations, without a prefix.
    public static final String ADDRESSES = "loadBalancerIPs";
    public static final String POOL = "address-pool";
    public static final String SHARING = "allow-shared-ip";

    /** MetalLB never had this annotation, so it exists only with the new prefix. */
    private static final String MIXED_BACKENDS = "allow-mixed-backends";

    /** The sorted names of the annotations that are read with both prefixes. */
    private static final List<String> REQUEST_NAMES = List.of(POOL, SHARING, ADDRESSES);

    /** The keys that users may set with the new prefix, sorted. */
    static final List<String> USER_KEYS =
            List.of(POOL, MIXED_BACKENDS, SHARING, HomeNode.ANNOTATION.substring(PREFIX.length()), ADDRESSES);

    public static final ServiceAnnotations NONE = of(Map.of());

    public ServiceAnnotations {
        deprecated = List.copyOf(deprecated);
        overridden = List.copyOf(overridden);
        unknown = List.copyOf(unknown);
    }

    /** Extracts the MetalLB annotations from all annotations of a Service. */
    public static ServiceAnnotations of(Map<String, String> annotations) {
        List<String> deprecated = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        for (Map.Entry<String, String> annotation :
                annotations.entrySet()) { // Not keySet(), which each map would cache.
            String key = annotation.getKey();
            boolean old = key.startsWith(OLD_PREFIX);
            if (old || key.startsWith(PREFIX)) {
                if (!isKnown(key)) {
                    unknown.add(key);
                } else if (old) {
                    deprecated.add(key);
                }
            }
        }
        deprecated.sort(null);
        unknown.sort(null);
        return new ServiceAnnotations(
                read(annotations, ADDRESSES),
                trimName(read(annotations, POOL)),
                read(annotations, SHARING),
                Whitespace.trim(annotations.getOrDefault(PREFIX + MIXED_BACKENDS, "")),
                Optional.ofNullable(annotations.get(ALLOCATED_FROM)),
                Optional.ofNullable(annotations.get(FORMERLY_FROM)).map(ServiceAnnotations::trimName),
                deprecated,
                deprecated.isEmpty() ? List.of() : overridden(annotations),
                unknown);
    }

    /** Returns whether the Service may share its IP with Services that have another selector or traffic policy. */
    public boolean allowsMixedBackends() {
        return mixedBackends.equals("true");
    }

    /** Returns a Warning for each deprecated annotation that is not overridden. {@link #warnings} has the others. */
    public List<ServiceEvent> deprecationWarnings() {
        return deprecated.stream()
                .filter(key -> !overridden.contains(key))
                .map(key -> deprecationWarning(key, ""))
                .toList();
    }

    private static ServiceEvent deprecationWarning(String key, String remark) {
        return ServiceEvent.warning(
                EventReason.DEPRECATED_ANNOTATION, "Service uses deprecated annotation " + key + remark);
    }

    /** Returns a Warning for each annotation that has no effect: it is overridden, or its key or value is not known. */
    public List<ServiceEvent> warnings() {
        List<ServiceEvent> warnings = new ArrayList<>();
        overridden.forEach(
                key -> warnings.add(deprecationWarning(key, ", which is ignored because of " + successor(key))));
        unknown.forEach(key -> warnings.add(UnknownAnnotation.event(key)));
        if (!List.of("", "true", "false").contains(mixedBackends)) {
            warnings.add(ServiceEvent.warning(
                    EventReason.UNKNOWN_ANNOTATION,
                    "The annotation " + PREFIX + MIXED_BACKENDS + " has the unknown value "
                            + Truncation.quote(mixedBackends) + " and has no effect; set it to \"true\" or \"false\""));
        }
        return warnings;
    }

    private static boolean isKnown(String key) {
        return key.equals(ALLOCATED_FROM)
                || key.equals(PREFIX + MIXED_BACKENDS)
                || key.equals(Service.ADDRESS_HISTORY)
                || key.equals(FORMERLY_FROM)
                || key.equals(HomeNode.ANNOTATION)
                || REQUEST_NAMES.contains(key.substring(key.indexOf('/') + 1));
    }

    private static String normalize(String name, String value) {
        return name.equals(SHARING) ? value : trimName(value);
    }

    /** Trims the value. A value of only whitespace is kept, so that it counts as an invalid request. */
    private static String trimName(String value) {
        String trimmed = Whitespace.trim(value);
        return trimmed.isEmpty() ? value : trimmed;
    }

    private static List<String> overridden(Map<String, String> annotations) {
        List<String> overruled = new ArrayList<>();
        for (String name : REQUEST_NAMES) {
            String old = annotations.get(OLD_PREFIX + name);
            String value = annotations.get(PREFIX + name);
            if (old != null && value != null && !normalize(name, value).equals(normalize(name, old))) {
                overruled.add(OLD_PREFIX + name);
            }
        }
        return overruled;
    }

    /** Returns the key with the current prefix instead of the deprecated one. */
    private static String successor(String deprecated) {
        return PREFIX + deprecated.substring(OLD_PREFIX.length());
    }

    private static String read(Map<String, String> annotations, String name) {
        String value = annotations.get(PREFIX + name);
        return value != null ? value : annotations.getOrDefault(OLD_PREFIX + name, "");
    }
}
