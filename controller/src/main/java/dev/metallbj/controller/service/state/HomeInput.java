package dev.metallbj.controller.service.state;

import dev.metallbj.config.HomeNode;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.placement.choice.HomeRule.Request;
import dev.metallbj.controller.service.request.ServiceEvent;
import dev.metallbj.controller.service.request.StoredState;
import dev.metallbj.text.EventReason;
import dev.metallbj.text.Truncation;
import dev.metallbj.text.Whitespace;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The combined meaning of a Service's {@code metallb.io/Home} condition and {@code metallb.io/home} annotation
 * (behaviour 3.6). Pure.
 *
 * @param home the home node that they name, if it is usable
 * @param request what a user asks for
 * @param annotation how the annotation relates to the condition
 * @param warning the Event for an annotation that names no node
 */
public record HomeInput(
        Optional<HomeNode> home, Request request, Annotation annotation, Optional<ServiceEvent> warning) {
    /** The length of the longest node name. Longer values are truncated in messages. */
    private static final int MAX_QUOTED_LENGTH = 253;

    /** The states of the annotation. */
    enum Annotation {
        ABSENT,
        /** It equals the condition, or the Service has no condition yet. */
        CURRENT,
        /** It has a newer revision than the condition, because it was last written in a stored format before 6. */
        NEWER,
        /** It has an older revision, because another client wrote it back or the controller stopped updating it. */
        STALE,
        /** It is a request or an invalid value, which the controller replaces or removes. */
        EDITED
    }

    /**
     * Reads the condition and the annotation. A home node that the controller wrote counts even if the node is gone,
     * because the node can return.
     *
     * @param revision the Service's resourceVersion; 0 if that is not a number
     * @param exists whether a node of this name may exist
     */
    static HomeInput of(ServiceKey service, StoredState state, long revision, Predicate<String> exists) {
        HomeInput stored = state.home()
                .map(text -> read(service, text, revision, exists))
                .orElse(new HomeInput(Optional.empty(), Request.NOTHING, Annotation.ABSENT, Optional.empty()));
        if (state.homeAnnotation().isEmpty()) {
            return stored.with(Annotation.ABSENT);
        }
        if (state.homeAnnotation().equals(state.home())) {
            return stored.with(Annotation.CURRENT);
        }
        String text = state.homeAnnotation().get();
        HomeInput annotated = read(service, text, revision, exists);
        if (stored.home.isEmpty()) {
            return annotated;
        }
        if (annotated.annotation == Annotation.CURRENT) {
            return annotated.home.orElseThrow().revision() > stored.home.get().revision()
                    ? annotated.with(Annotation.NEWER)
                    : stored.with(Annotation.STALE);
        }
        if (annotated.request == Request.THIS_NODE && !text.contains("@")) {
            return annotated;
        }
        // A revision from another cluster does not move the IP. It must be replaced, because it would become valid once
        // this cluster reaches that resourceVersion.
        Request request = annotated.request == Request.ANY_NODE ? Request.ANY_NODE : stored.request;
        return new HomeInput(stored.home, request, Annotation.EDITED, annotated.warning);
    }

    /** Returns the newest home node that a controller of this cluster wrote. */
    static Optional<HomeNode> lastWritten(StoredState state, long revision) {
        return Stream.concat(state.home().stream(), state.homeAnnotation().stream())
                .flatMap(text -> HomeNode.parse(text, revision)
                        .filter(home -> home.text().equals(text))
                        .stream())
                .reduce((stored, annotated) -> annotated.revision() > stored.revision() ? annotated : stored);
    }

    /** Returns whether this annotation value asks the controller to choose a node. */
    static boolean requestsRebalancing(String value) {
        return Whitespace.trim(value).isEmpty();
    }

    private HomeInput with(Annotation state) {
        return new HomeInput(home, request, state, warning);
    }

    private static HomeInput read(ServiceKey service, String value, long revision, Predicate<String> exists) {
        if (requestsRebalancing(value)) {
            return new HomeInput(Optional.empty(), Request.ANY_NODE, Annotation.EDITED, Optional.empty());
        }
        Optional<HomeNode> home = HomeNode.parse(value, revision);
        if (home.isPresent() && home.get().text().equals(value)) {
            return new HomeInput(home, Request.NOTHING, Annotation.CURRENT, Optional.empty());
        }
        if (home.isPresent() && exists.test(home.get().name())) {
            return new HomeInput(home, Request.THIS_NODE, Annotation.EDITED, Optional.empty());
        }
        // With a revision, the value comes from a backup of another cluster and is not a user's mistake.
        boolean isForeign = home.isPresent() && value.contains("@");
        return new HomeInput(
                Optional.empty(),
                Request.NOTHING,
                Annotation.EDITED,
                isForeign ? Optional.empty() : Optional.of(unknownHome(service, value, home.isPresent())));
    }

    private static ServiceEvent unknownHome(ServiceKey service, String value, boolean isValidName) {
        String quoted = Truncation.truncate(value, MAX_QUOTED_LENGTH);
        return ServiceEvent.warning(
                EventReason.UNKNOWN_HOME,
                "The annotation " + HomeNode.ANNOTATION + " of the Service " + service + " has no effect: \"" + quoted
                        + (isValidName ? "\" is not a node of this cluster" : "\" is not a valid node name")
                        + ". Set it to a name from kubectl get nodes, or leave it empty (" + HomeNode.ANNOTATION
                        + "=) to let the controller choose a node");
    }
}
