package dev.metallbj.lab.apiserver;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One user's requests in the audit log, counted by verb and resource. Watches are omitted, because each is one long
 * request that is logged twice. Immutable.
 *
 * @param counts sorted by key, such as {@code delete servicel2statuses}
 */
public record RequestKinds(Map<String, Integer> counts) {
    /** Counts the requests. */
    static RequestKinds of(List<AuditLog.Request> requests) {
        Map<String, Integer> counts = new TreeMap<>();
        for (AuditLog.Request request : requests) {
            if (!request.verb().equals("watch")) {
                counts.merge(request.verb() + " " + request.resource(), 1, Integer::sum);
            }
        }
        return new RequestKinds(counts);
    }

    /** Returns the difference from an earlier count. */
    public RequestKinds since(RequestKinds earlier) {
        Map<String, Integer> added = new TreeMap<>(counts);
        earlier.counts.forEach((kind, count) -> added.merge(kind, -count, Integer::sum));
        added.values().removeIf(count -> count == 0);
        return new RequestKinds(added);
    }

    /**
     * Returns the number of requests of one kind.
     *
     * @param verb the RBAC verb
     * @param resource the plural name and any subresource, such as {@code services/status}
     */
    public int count(String verb, String resource) {
        return counts.getOrDefault(verb + " " + resource, 0);
    }

    public int total() {
        return counts.values().stream().mapToInt(Integer::intValue).sum();
    }
}
