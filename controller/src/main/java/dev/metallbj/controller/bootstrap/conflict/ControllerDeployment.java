package dev.metallbj.controller.bootstrap.conflict;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.metallbj.runtime.kubernetes.model.Pod;
import dev.metallbj.runtime.kubernetes.model.SlimObject;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;

/** The fields of a Deployment that identify what its Pods run. The fabric8 model would load hundreds of classes. */
@Group("apps")
@Version("v1")
@Kind("Deployment")
@Plural("deployments")
@JsonDeserialize(using = JsonDeserializer.None.class)
@JsonIgnoreProperties(ignoreUnknown = true)
final class ControllerDeployment extends SlimObject implements Namespaced {

    /** The Deployment's spec. As in the API, {@code replicas} defaults to 1. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Spec(Integer replicas, Pod template) {
        // Jackson passes null for absent fields.
        Spec {
            replicas = replicas == null ? 1 : replicas;
            template = template == null ? new Pod() : template;
        }
    }

    private Spec spec = new Spec(1, new Pod());

    public Spec getSpec() {
        return spec;
    }

    public void setSpec(Spec spec) {
        this.spec = spec;
    }
}
