package dev.metallbj.controller.status.collect;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.status.snapshot.OnDemandState.Announcement;
import dev.metallbj.crd.MetallbResource;
import dev.metallbj.crd.ServiceL2Status;
import dev.metallbj.runtime.kubernetes.model.BriefObject;
import dev.metallbj.runtime.kubernetes.model.Times;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The needed fields of a ServiceL2Status. Only Jackson calls the setters. */
@Group(MetallbResource.GROUP)
@Version(MetallbResource.VERSION)
@Kind("ServiceL2Status")
@Plural("servicel2statuses")
@JsonDeserialize(using = JsonDeserializer.None.class)
@JsonIgnoreProperties(ignoreUnknown = true)
final class SlimServiceL2Status extends BriefObject implements Namespaced, ServiceIndex.Status<Announcement> {
    private Instant created = Instant.EPOCH;
    private Optional<ServiceKey> service = Optional.empty();
    private String node = "";
    private List<String> links = List.of();

    @Override
    public void setMetadata(ObjectMeta metadata) {
        super.setMetadata(metadata);
        created = Times.parse(metadata.getCreationTimestamp());
    }

    void setStatus(ServiceL2Status.@Nullable Status status) {
        if (status != null && !status.serviceName().isEmpty()) {
            service = Optional.of(new ServiceKey(status.serviceNamespace().intern(), status.serviceName()));
            links = status.interfaces().stream()
                    .map(link -> link.name().intern())
                    .toList();
            node = status.node().intern();
        }
    }

    @Override
    public Optional<ServiceKey> service() {
        return service;
    }

    @Override
    public Announcement value() {
        return new Announcement(node, links, created);
    }
}
