package dev.metallbj.runtime.kubernetes.model;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A summary of an EndpointSlice: the nodes that have a usable endpoint. The individual endpoints, up to 100 of them,
 * are dropped during deserialization.
 */
@Group("discovery.k8s.io")
@Version("v1")
@Kind("EndpointSlice")
@Plural("endpointslices")
@JsonDeserialize(using = JsonDeserializer.None.class)
@JsonIgnoreProperties(ignoreUnknown = true)
public final class EndpointSlice extends BriefObject implements Namespaced {

    /** The label that names the slice's Service. */
    public static final String SERVICE_NAME = "kubernetes.io/service-name";

    private String service = "";
    private boolean anyServing;
    private Set<String> servingNodes = Set.of();
    private Set<String> readyNodes = Set.of();

    @Override
    public void setMetadata(ObjectMeta metadata) {
        super.setMetadata(metadata);
        Map<String, String> labels = Objects.requireNonNullElse(metadata.getLabels(), Map.of());
        String name = labels.getOrDefault(SERVICE_NAME, "");
        service = name.isEmpty() ? "" : namespace() + "/" + name;
    }

    public void setEndpoints(@Nullable List<Endpoint> endpoints) {
        Set<String> nodes = new HashSet<>();
        Set<String> ready = new HashSet<>();
        anyServing = false;
        for (Endpoint endpoint : Compact.list(endpoints)) {
            if (endpoint.canServe()) {
                anyServing = true;
                if (!endpoint.nodeName().isEmpty()) {
                    nodes.add(endpoint.nodeName());
                    if (endpoint.isReady()) {
                        ready.add(endpoint.nodeName());
                    }
                }
            }
        }
        servingNodes = Compact.shared(Set.copyOf(nodes));
        // The sets are usually equal, and then share one instance.
        readyNodes = ready.equals(nodes) ? servingNodes : Compact.shared(Set.copyOf(ready));
    }

    /** Returns the Service's {@code namespace/name}, or an empty string if the label is missing. */
    public String service() {
        return service;
    }

    /** Returns whether any endpoint can serve traffic ({@link Endpoint#canServe}). */
    public boolean anyServing() {
        return anyServing;
    }

    /** Returns the nodes with an endpoint that can serve traffic. Endpoints without a node name are not included. */
    public Set<String> servingNodes() {
        return servingNodes;
    }

    /** Returns the nodes with a ready endpoint, which excludes terminating endpoints that still serve. */
    public Set<String> readyNodes() {
        return readyNodes;
    }

    @Override
    public void adopt(BriefObject before) {
        super.adopt(before);
        if (before instanceof EndpointSlice slice) {
            service = same(service, slice.service);
        }
    }

    /**
     * An endpoint of a Service.
     *
     * @param nodeName the endpoint's node, or empty if it is unknown
     * @param conditions whether the endpoint accepts traffic
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Endpoint(String nodeName, EndpointConditions conditions) {

        /** Returns whether the endpoint is ready or serving (behaviour 5.1). */
        public boolean canServe() {
            return conditions.canServe();
        }

        /** Returns whether {@code ready} is true or unset. A terminating endpoint may be serving, but is not ready. */
        public boolean isReady() {
            return conditions.isReady();
        }

        // Replaces null, which the deserializer passes for absent fields.
        public Endpoint {
            nodeName = Compact.text(nodeName);
            conditions = Compact.conditions(conditions);
        }
    }

    /**
     * The conditions of an endpoint. A condition that is unset is null.
     *
     * @param ready the endpoint accepts new connections
     * @param serving the endpoint accepts traffic, even if it is terminating
     * @param terminating the endpoint's Pod is being deleted
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record EndpointConditions(
            @Nullable Boolean ready,
            @Nullable Boolean serving,
            @Nullable Boolean terminating) {

        /** No condition is set. */
        public static final EndpointConditions UNKNOWN = new EndpointConditions(null, null, null);

        /** Returns whether {@code ready} is true or unset. */
        public boolean isReady() {
            return ready == null || ready;
        }

        /** Returns whether the endpoint is ready or serving (behaviour 5.1). */
        public boolean canServe() {
            return isReady() || (serving != null && serving);
        }
    }
}
