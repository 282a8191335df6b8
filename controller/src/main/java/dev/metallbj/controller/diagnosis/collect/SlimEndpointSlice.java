package dev.metallbj.controller.diagnosis.collect;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.metallbj.config.IpFamily;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.snapshot.EndpointInfo;
import dev.metallbj.election.Endpoints;
import dev.metallbj.runtime.kubernetes.model.BriefObject;
import dev.metallbj.runtime.kubernetes.model.EndpointSlice;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds to {@link EndpointSlice} the facts that only the diagnosis needs, and that would waste memory in every speaker.
 * Only Jackson calls the setters.
 */
@Group("discovery.k8s.io")
@Version("v1")
@Kind("EndpointSlice")
@Plural("endpointslices")
@JsonDeserialize(using = JsonDeserializer.None.class)
@JsonIgnoreProperties(ignoreUnknown = true)
public final class SlimEndpointSlice extends BriefObject implements Namespaced {
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Port(@Nullable String name) {}

    private final EndpointSlice slice = new EndpointSlice();
    private Optional<IpFamily> family = Optional.empty();
    private Set<String> unreadyNodes = Set.of();
    private boolean hasPods;
    private Set<String> portNames = Set.of();
    private Map<String, Integer> readyCounts = Map.of();

    @Override
    public void setMetadata(ObjectMeta metadata) {
        super.setMetadata(metadata);
        slice.setMetadata(metadata);
    }

    void setEndpoints(@Nullable List<EndpointSlice.Endpoint> endpoints) {
        slice.setEndpoints(endpoints);
        unreadyNodes = endpoints == null
                ? Set.of()
                : endpoints.stream()
                        .filter(endpoint ->
                                !endpoint.canServe() && !endpoint.nodeName().isEmpty())
                        .map(EndpointSlice.Endpoint::nodeName)
                        .collect(Collectors.toUnmodifiableSet());
        hasPods = endpoints != null
                && endpoints.stream()
                        .anyMatch(endpoint ->
                                !Boolean.TRUE.equals(endpoint.conditions().terminating()));
        readyCounts = endpoints == null
                ? Map.of()
                : endpoints.stream()
                        .filter(EndpointSlice.Endpoint::isReady)
                        .collect(Collectors.toUnmodifiableMap(
                                EndpointSlice.Endpoint::nodeName, _ -> 1, EndpointInfo::addCounts));
    }

    void setAddressType(@Nullable String type) {
        family = Stream.of(IpFamily.values())
                .filter(candidate -> candidate.name().equalsIgnoreCase(type))
                .findFirst();
    }

    void setPorts(@Nullable List<Port> ports) {
        portNames = ports == null
                ? Set.of()
                : ports.stream()
                        .map(port -> Objects.requireNonNullElse(port.name, ""))
                        .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the Service, or empty if the label is missing. */
    Optional<ServiceKey> service() {
        String key = slice.service();
        return key.isEmpty()
                ? Optional.empty()
                : Optional.of(new ServiceKey(namespace().intern(), key.substring(key.indexOf('/') + 1)));
    }

    EndpointInfo info() {
        Endpoints serving = new Endpoints(slice.anyServing(), slice.servingNodes(), slice.readyNodes());
        return new EndpointInfo(
                serving,
                unreadyNodes,
                hasPods,
                slice.anyServing() ? portNames : Set.of(),
                family.map(known -> Map.of(known, slice.anyServing())).orElse(Map.of()),
                readyCounts);
    }
}
