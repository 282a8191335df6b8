package dev.metallbj.lab.cluster.product;

import dev.metallbj.lab.apiserver.ServiceAddresses;
import dev.metallbj.lab.cluster.LocalCluster;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import java.util.List;
import java.util.TreeSet;

/** Lists what an uninstall must keep: the CRDs, the user's objects with their UIDs, and the Services' IPs. */
final class PreservedState {
    private static final String GROUP = "metallb.io";

    private PreservedState() {}

    /** Returns the list as a string. */
    static String of(LocalCluster cluster) {
        TreeSet<String> kept = new TreeSet<>();
        List<CustomResourceDefinition> crds =
                cluster.kubernetes().apiextensions().v1().customResourceDefinitions().list().getItems().stream()
                        .filter(crd -> crd.getSpec().getGroup().equals(GROUP))
                        .toList();
        kept.add(crds.size() + " CRDs");
        for (String kind : List.of("IPAddressPool", "L2Advertisement")) {
            for (GenericKubernetesResource object : cluster.kubernetes()
                    .genericKubernetesResources(GROUP + "/v1beta1", kind)
                    .inNamespace(Installation.NAMESPACE)
                    .list()
                    .getItems()) {
                kept.add(kind + " " + object.getMetadata().getName() + " "
                        + object.getMetadata().getUid());
            }
        }
        cluster.kubernetes().services().inAnyNamespace().list().getItems().stream()
                .filter(service -> "LoadBalancer".equals(service.getSpec().getType()))
                .forEach(service -> kept.add("Service " + service.getMetadata().getName() + " "
                        + ServiceAddresses.of(service).getFirst()));
        return String.join(", ", kept);
    }
}
