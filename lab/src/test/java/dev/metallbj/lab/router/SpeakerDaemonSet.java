package dev.metallbj.lab.router;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.node.LabNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.Map;

/** Writes the speakers' DaemonSet into a lab, where no controller acts on it. */
record SpeakerDaemonSet(Lab lab) {
    private static final String NAME = "metallb-speaker";

    /** Creates or replaces the DaemonSet with these fields in its Pod spec, and makes it own the node's speaker Pod. */
    void create(String podSpec, LabNode node) {
        GenericKubernetesResource daemonSet = lab.apiServer()
                .manifests()
                .applyText("""
                apiVersion: apps/v1
                kind: DaemonSet
                metadata: {name: %s}
                spec:
                  selector: {matchLabels: {component: speaker}}
                  template:
                    metadata: {labels: {component: speaker}}
                    spec: {containers: [{name: speaker, image: speaker}], %s}
                """.formatted(NAME, podSpec), lab.namespace(), Map.of())
                .getFirst();
        lab.kubernetes()
                .pods()
                .inNamespace(lab.namespace())
                .withName(node.speakerPod())
                .edit(pod -> new PodBuilder(pod)
                        .editMetadata()
                        .withOwnerReferences()
                        .addNewOwnerReference()
                        .withApiVersion("apps/v1")
                        .withKind("DaemonSet")
                        .withName(NAME)
                        .withUid(daemonSet.getMetadata().getUid())
                        .endOwnerReference()
                        .endMetadata()
                        .build());
    }

    void delete() {
        lab.kubernetes()
                .apps()
                .daemonSets()
                .inNamespace(lab.namespace())
                .withName(NAME)
                .delete();
    }
}
