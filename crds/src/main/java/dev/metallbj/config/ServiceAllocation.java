package dev.metallbj.config;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The Services that a pool is reserved for ({@code spec.serviceAllocation}, behaviour 4.3).
 *
 * @param priority pools with a lower value are tried first; 0 means no priority and is tried last
 * @param namespaces the namespaces selected by name
 * @param namespaceSelectors selects additional namespaces by label
 * @param serviceSelectors selects Services by label; if empty, all Services match
 */
public record ServiceAllocation(
        int priority,
        Set<String> namespaces,
        List<LabelSelector> namespaceSelectors,
        List<LabelSelector> serviceSelectors) {
    public ServiceAllocation {
        namespaces = Set.copyOf(namespaces);
        namespaceSelectors = List.copyOf(namespaceSelectors);
        serviceSelectors = List.copyOf(serviceSelectors);
    }

    /** Returns whether a Service with this namespace and these labels may use the pool. */
    public boolean matches(String namespace, Map<String, String> namespaceLabels, Map<String, String> serviceLabels) {
        return matchesNamespace(namespace, namespaceLabels)
                && LabelSelector.matchesAnyOrEmpty(serviceSelectors, serviceLabels);
    }

    private boolean matchesNamespace(String namespace, Map<String, String> labels) {
        if (namespaces.isEmpty() && namespaceSelectors.isEmpty()) {
            return true;
        }
        return namespaces.contains(namespace)
                || !namespaceSelectors.isEmpty() && LabelSelector.matchesAnyOrEmpty(namespaceSelectors, labels);
    }
}
