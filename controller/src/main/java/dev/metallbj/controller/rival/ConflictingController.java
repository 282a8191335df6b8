package dev.metallbj.controller.rival;

/**
 * A controller of MetalLB's that handles the same Services, and what to do about it. Pure.
 *
 * @param pod it runs in; empty = none runs yet
 * @param deployment that makes the Pod; empty = something else does
 * @param version its image's tag; empty = not known
 * @param beingDeleted whether the Pod has been told to end
 */
record ConflictingController(String pod, String deployment, String version, boolean beingDeleted) {

    /**
     * What a person is told.
     *
     * @param namespace the operator's
     * @param own Deployment of this controller; empty = not known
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

    /** The same where nobody may look at Pods, so that nobody waits for one. */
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
