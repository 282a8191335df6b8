package dev.metallbj.controller.diagnosis.collect;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.metallbj.controller.diagnosis.snapshot.OnDemandState.DaemonSetInfo;
import dev.metallbj.runtime.kubernetes.model.SlimObject;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;

/** The Pod counts of a DaemonSet. Only Jackson calls the setter. */
@Group("apps")
@Version("v1")
@Kind("DaemonSet")
@Plural("daemonsets")
@JsonDeserialize(using = JsonDeserializer.None.class)
@JsonIgnoreProperties(ignoreUnknown = true)
final class SlimDaemonSet extends SlimObject implements Namespaced {
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Status(int desiredNumberScheduled, int currentNumberScheduled) {}

    private Status status = new Status(0, 0);

    void setStatus(Status status) {
        this.status = status;
    }

    DaemonSetInfo info() {
        return new DaemonSetInfo(getMetadata().getName(), status.desiredNumberScheduled, status.currentNumberScheduled);
    }
}
