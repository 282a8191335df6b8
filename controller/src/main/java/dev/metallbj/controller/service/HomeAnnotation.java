package dev.metallbj.controller.service;

import dev.metallbj.config.Blanks;
import dev.metallbj.config.HomeNode;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.home.choice.HomeRule.Request;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What the annotation {@value HomeNode#ANNOTATION} of one Service means (behaviour 3.6). Pure.
 *
 * @param text as written; empty = there is none
 * @param home that it names, if it names one that counts
 * @param request what a user asks for by it
 * @param complaint about what a user has written
 */
record HomeAnnotation(
        Optional<String> text, Optional<HomeNode> home, Request request, Optional<ServiceEvent> complaint) {

    private static final HomeAnnotation NONE =
            new HomeAnnotation(Optional.empty(), Optional.empty(), Request.NOTHING, Optional.empty());

    /** Characters of a value that a message shows: the longest name of a node. */
    private static final int SHOWN = 253;

    /**
     * Reads it. What the controller has written counts although its node is gone: that one may come back.
     *
     * @param revision of the Service; 0 if that is no number
     * @param exists whether there is a node of this name, as far as anybody knows
     */
    static HomeAnnotation of(ServiceKey service, Optional<String> text, long revision, Predicate<String> exists) {
        if (text.isEmpty()) {
            return NONE;
        }
        String value = text.get();
        if (asksForAnother(value)) {
            return new HomeAnnotation(text, Optional.empty(), Request.ANY_NODE, Optional.empty());
        }
        Optional<HomeNode> home = HomeNode.parse(value, revision);
        if (home.isPresent() && home.get().text().equals(value)) {
            return new HomeAnnotation(text, home, Request.NOTHING, Optional.empty());
        }
        if (home.isPresent() && exists.test(home.get().name())) {
            return new HomeAnnotation(text, home, Request.THIS_NODE, Optional.empty());
        }
        // With a revision it comes from a backup of another cluster, and is nobody's mistake.
        boolean isForeign = home.isPresent() && value.contains("@");
        return new HomeAnnotation(
                text,
                Optional.empty(),
                Request.NOTHING,
                isForeign ? Optional.empty() : Optional.of(complaint(service, value, home)));
    }

    /** Whether its user wants another node to be chosen. */
    static boolean asksForAnother(String value) {
        return Blanks.trim(value).isEmpty();
    }

    private static ServiceEvent complaint(ServiceKey service, String value, Optional<HomeNode> home) {
        String shown = value.length() > SHOWN ? value.substring(0, SHOWN) + "..." : value;
        return ServiceEvent.warning(
                "UnknownHome",
                "The annotation "
                        + HomeNode.ANNOTATION
                        + " of the Service "
                        + service
                        + " has no effect: \""
                        + shown
                        + (home.isPresent() ? "\" is not a node of this cluster" : "\" is not a valid node name")
                        + ". Set it to a name from kubectl get nodes, or leave it empty ("
                        + HomeNode.ANNOTATION
                        + "=) to let the controller choose a node");
    }

    /** Leaves it as it is. */
    HomePlan asItIs() {
        return HomePlan.of(text, complaint);
    }
}
