package dev.metallbj.controller.status.collect;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.status.snapshot.BgpState.Route;
import dev.metallbj.crd.MetallbResource;
import dev.metallbj.runtime.kubernetes.model.BriefObject;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.Optional;

/** The needed fields of a ServiceBGPStatus. Only Jackson calls the setter. */
@Group(MetallbResource.GROUP)
@Version(MetallbResource.VERSION)
@Kind("ServiceBGPStatus")
@Plural("servicebgpstatuses")
@JsonDeserialize(using = JsonDeserializer.None.class)
@JsonIgnoreProperties(ignoreUnknown = true)
final class SlimServiceBGPStatus extends BriefObject implements Namespaced, ServiceIndex.Status<Route> {
    private JsonNode status = MissingNode.getInstance();

    /** Takes a tree, because the status may have been stored without a schema. */
    void setStatus(JsonNode status) {
        this.status = status;
    }

    @Override
    public Optional<ServiceKey> service() {
        return Optional.of(new ServiceKey(
                        status.path("serviceNamespace").asText().intern(),
                        status.path("serviceName").asText()))
                .filter(key -> !key.name().isEmpty());
    }

    @Override
    public Route value() {
        return new Route(
                status.path("node").asText(),
                status.path("peers").valueStream().map(JsonNode::asText).toList());
    }
}
