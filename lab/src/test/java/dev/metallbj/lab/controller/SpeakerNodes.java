package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.SYSTEM;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.Map;

/** Creates the objects from which the controller chooses home nodes, in place of kubelets. */
final class SpeakerNodes {
    private SpeakerNodes() {}

    /** Creates a Ready node. The names "excluded" and "cordoned" also give it that state. */
    static void createNode(ControllerCluster cluster, String name) {
        var node = new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .addToLabels(
                        name.equals("excluded")
                                ? Map.of("node.kubernetes.io/exclude-from-external-load-balancers", "")
                                : Map.of())
                .endMetadata()
                .withNewSpec()
                .withUnschedulable(name.equals("cordoned") ? true : null)
                .endSpec()
                .withNewStatus()
                .addNewCondition()
                .withType("Ready")
                .withStatus("True")
                .endCondition()
                .endStatus()
                .build();
        cluster.client().resource(node).create();
        cluster.client().resource(node).patchStatus();
    }

    /** Creates a ready speaker Pod with this image tag. */
    static void createSpeakerPod(ControllerCluster cluster, String node, String version) {
        var pod = new PodBuilder()
                .withNewMetadata()
                .withNamespace(SYSTEM)
                .withName("speaker-" + node)
                .addToLabels("app.kubernetes.io/component", "speaker")
                .endMetadata()
                .withNewSpec()
                .withNodeName(node)
                .addNewContainer()
                .withName("speaker")
                .withImage("registry.example/speaker:" + version)
                .endContainer()
                .endSpec()
                .withNewStatus()
                .addNewCondition()
                .withType("Ready")
                .withStatus("True")
                .endCondition()
                .endStatus()
                .build();
        cluster.client().resource(pod).create();
        cluster.client().resource(pod).patchStatus();
    }

    static void advertiseAll(ControllerCluster cluster) {
        cluster.server().manifests().applyText("""
                apiVersion: metallb.io/v1beta1
                kind: L2Advertisement
                metadata: {name: all}
                """, SYSTEM, Map.of());
    }
}
