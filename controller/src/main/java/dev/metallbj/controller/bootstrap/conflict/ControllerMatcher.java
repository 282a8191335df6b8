package dev.metallbj.controller.bootstrap.conflict;

import dev.metallbj.runtime.kubernetes.model.Container;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Determines from a Pod's spec whether it runs a MetalLB controller that manages the same Services. Pure.
 *
 * <p>Names and labels stay the same across a chart upgrade, and images can be mirrored, so neither is enough. Every
 * version of this project's Pod has the namespace in its environment or a named probe port. MetalLB's charts and
 * manifests from 0.9 to 0.16 have neither. This project's Pods use the Lease and must not be waited for.
 *
 * @param lbClass this controller's {@code --lb-class}
 * @param ownImages the images of this controller's Pod, with tags. If a user replaces only the image in MetalLB's
 *     manifests, the image is all that identifies this controller's replicas.
 */
record ControllerMatcher(String lbClass, Set<String> ownImages) {

    private static final String METALLB_IMAGE = "metallb/controller";
    private static final String NAMESPACE_VARIABLE = "METALLB_NAMESPACE";
    private static final String PROBE_PORT = "health";

    /** Only a controller container has this variable. */
    private static final String DEPLOYMENT_VARIABLE = "METALLB_DEPLOYMENT";

    /**
     * Returns the container of a conflicting controller. The result is empty for unrelated Pods, this project's
     * controller, a controller with another class, and a controller that runs only the webhook.
     *
     * @param labels the Pod's labels
     */
    Optional<Container> conflictingContainer(Map<String, String> labels, List<Container> containers) {
        return controller(labels, containers)
                .filter(container -> !isOurs(container))
                .filter(container -> lbClass.equals(container.flag("lb-class")))
                .filter(container -> !container.flag("webhook-mode").equals("onlywebhook"));
    }

    /** Returns the controller's version, or an empty string if it is unknown. */
    static String version(Map<String, String> labels, Container container) {
        String label = labels.getOrDefault("app.kubernetes.io/version", "");
        return label.isEmpty() ? container.tag() : label;
    }

    /** Picks the controller from a Pod that may also have sidecars, such as proxies. */
    private static Optional<Container> controller(Map<String, String> labels, List<Container> containers) {
        Optional<Container> identified = containers.stream()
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

    /** Matches the labels of both charts, or those of MetalLB's plain manifests. */
    private static boolean isLabelled(Map<String, String> labels) {
        return "metallb".equals(labels.get("app.kubernetes.io/name"))
                        && "controller".equals(labels.get("app.kubernetes.io/component"))
                || "metallb".equals(labels.get("app")) && "controller".equals(labels.get("component"));
    }

    private boolean isOurs(Container container) {
        return container.hasVariable(NAMESPACE_VARIABLE)
                || container.hasPort(PROBE_PORT)
                || ownImages.contains(container.image());
    }
}
