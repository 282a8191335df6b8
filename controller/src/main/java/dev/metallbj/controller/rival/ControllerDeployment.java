package dev.metallbj.controller.rival;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.metallbj.runtime.kubernetes.model.SlimObject;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;

/** A Deployment, as far as it matters which program its Pods run. The client's own would bring hundreds of classes along. */
@Group("apps")
@Version("v1")
@Kind("Deployment")
@Plural("deployments")
@JsonDeserialize(using = JsonDeserializer.None.class)
@JsonIgnoreProperties(ignoreUnknown = true)
final class ControllerDeployment extends SlimObject implements Namespaced {

    /**
     * What is wanted.
     *
     * @param replicas one unless said, as in the API
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Spec(Integer replicas, ControllerPod template) {
        // The deserialiser passes null for what is absent.
        Spec {
            replicas = replicas == null ? 1 : replicas;
            template = template == null ? new ControllerPod() : template;
        }
    }

    private Spec spec = new Spec(1, new ControllerPod());

    public Spec getSpec() {
        return spec;
    }

    public void setSpec(Spec spec) {
        this.spec = spec;
    }
}
