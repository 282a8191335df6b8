package dev.metallbj.controller.bootstrap.conflict;

/**
 * A MetalLB controller that manages the same Services, and the messages that describe it. Pure.
 *
 * @param pod its Pod's name, or empty if no Pod runs yet
 * @param deployment the Deployment that owns the Pod, or empty if there is none
 * @param version its version, or empty if unknown
 * @param beingDeleted whether the Pod is terminating
 */
record ConflictingController(String pod, String deployment, String version, boolean beingDeleted) {

    /**
     * Describes the conflict and suggests a fix.
     *
     * @param namespace this controller's namespace
     * @param own this controller's Deployment, or empty if unknown
     */
    String message(String namespace, String own) {
        String kubectl = "kubectl -n " + namespace;
        return subject()
                + (pod.isEmpty()
                        ? " is installed in this namespace and manages the same Services. This"
                                + " controller assigns no IPs while a Pod of that controller is running. "
                        : " is running in Pod "
                                + pod
                                + " and does not coordinate with this controller. This controller assigns"
                                + " no IPs until that Pod has terminated. ")
                + fix(kubectl, own);
    }

    /** Describes the conflict for the case that Pods cannot be listed, in which allocation continues. */
    String warning(String namespace) {
        return subject()
                + " is running in this namespace and assigns IPs to the same Services; the two controllers"
                + " will overwrite each other's changes. Stop one of them: "
                + scale("kubectl -n " + namespace);
    }

    private String subject() {
        return "another controller, MetalLB " + (version.isEmpty() ? "of unknown version" : version) + ",";
    }

    private String fix(String kubectl, String own) {
        if (beingDeleted) {
            return "The Pod is being deleted. If its node is permanently down, run: "
                    + kubectl
                    + " delete pod/"
                    + pod
                    + " --force";
        }
        if (deployment.isEmpty()) {
            return "Delete the Pod's owner, or the Pod itself: " + kubectl + " delete pod/" + pod;
        }
        if (deployment.equals(own)) {
            return "The rollout will replace it: " + kubectl + " rollout status deployment/" + deployment;
        }
        return "Delete it: " + kubectl + " delete deployment/" + deployment + " (or keep it for a rollback: "
                + scale(kubectl) + ")";
    }

    private String scale(String kubectl) {
        return kubectl + " scale deployment/" + deployment + " --replicas=0";
    }
}
