package dev.metallbj.controller.rival;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Tells by what a Pod is to run whether that is MetalLB's controller, and one that handles the same Services. Pure.
 *
 * <p>Name and labels are the same before and after an upgrade of the chart, and images have mirrors. What differs is what this project's Pods have
 * in every version and MetalLB's in none, by its charts and manifests from 0.9 to 0.16: the namespace in the controller's environment, and a port
 * for its probes that has a name. Those Pods know the Lease, and waiting for one would never end.
 *
 * @param lbClass {@code --lb-class} of this controller
 * @param ownImages of this controller's own Pod, with their tags: who changes no more than the image in MetalLB's manifests has replicas of this
 *     program that look like MetalLB's
 */
record ControllerMatcher(String lbClass, Set<String> ownImages) {

    private static final String METALLB_IMAGE = "metallb/controller";
    private static final String NAMESPACE_VARIABLE = "METALLB_NAMESPACE";
    private static final String PROBE_PORT = "health";

    /** Only a controller is told its Deployment. */
    private static final String DEPLOYMENT_VARIABLE = "METALLB_DEPLOYMENT";

    /**
     * The container that runs it; empty when it is something else, this project's own, one with another class, or one that only checks objects.
     *
     * @param labels of the Pod
     * @param containers one for each container
     */
    Optional<ContainerSpec> conflictingContainer(Map<String, String> labels, List<ContainerSpec> containers) {
        return controller(labels, containers)
                .filter(container -> !isOurs(container))
                .filter(container -> lbClass.equals(container.flag("lb-class")))
                .filter(container -> !container.flag("webhook-mode").equals("onlywebhook"));
    }

    /** Empty when it is not known. */
    static String version(Map<String, String> labels, ContainerSpec container) {
        String label = labels.getOrDefault("app.kubernetes.io/version", "");
        return label.isEmpty() ? container.tag() : label;
    }

    /** Of several containers the others are proxies and the like. */
    private static Optional<ContainerSpec> controller(Map<String, String> labels, List<ContainerSpec> containers) {
        Optional<ContainerSpec> identified = containers.stream()
                .filter(container ->
                        container.repository().endsWith(METALLB_IMAGE) || container.hasVariable(DEPLOYMENT_VARIABLE))
                .findFirst();
        if (identified.isPresent() || !isLabelled(labels)) {
            return identified;
        }
        return containers.stream()
                .filter(container -> container.name().endsWith("controller"))
                .findFirst()
                .or(() -> containers.stream().findFirst());
    }

    /** As MetalLB's chart labels its Pods, and ours; then as its manifests do. */
    private static boolean isLabelled(Map<String, String> labels) {
        return "metallb".equals(labels.get("app.kubernetes.io/name"))
                        && "controller".equals(labels.get("app.kubernetes.io/component"))
                || "metallb".equals(labels.get("app")) && "controller".equals(labels.get("component"));
    }

    private boolean isOurs(ContainerSpec container) {
        return container.hasVariable(NAMESPACE_VARIABLE)
                || container.hasPort(PROBE_PORT)
                || ownImages.contains(container.image());
    }
}
