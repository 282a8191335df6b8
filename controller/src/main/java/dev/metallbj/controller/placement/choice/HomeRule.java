package dev.metallbj.controller.placement.choice;

import java.util.Optional;

/** Decides which input determines the home node of a Service's IPs (behaviour 3.6). */
public final class HomeRule {
    private HomeRule() {}

    /**
     * What is known about a Service that has IPs.
     *
     * @param isNew whether it has just been assigned IPs and kept none of its previous ones
     * @param written the node that is stored on the Service
     * @param request what a user requests with the annotation
     * @param known the home node of its IPs by the last decision, which may be unwritten or concern a Service that
     *     shares them
     * @param announcer the node that announces the Service, if that is confirmed and is not its home node
     */
    public record Facts(
            boolean isNew,
            Optional<String> written,
            Request request,
            Optional<String> known,
            Optional<String> announcer) {

        /** Returns whether this node is already stored and no request is open. */
        public boolean isWritten(String node) {
            return !isNew
                    && request == Request.NOTHING
                    && written.filter(node::equals).isPresent();
        }
    }

    /** The requests that a user can make. */
    public enum Request {
        NOTHING,
        /** The user requests the node that is stored on the Service. */
        THIS_NODE,
        /** The user requests another node, if that spreads the IPs more evenly. */
        ANY_NODE
    }

    /** The decision about the home node. */
    public sealed interface Verdict {
        /** The stored home node stays. */
        record Unchanged() implements Verdict {}

        /** This node becomes the home node. */
        record Node(String name) implements Verdict {}

        /** The candidate that is home to the fewest IPs; {@code present} wins ties. */
        record LeastLoaded(Optional<String> present) implements Verdict {}
    }

    /**
     * Decides in this order of precedence: the user's request, the Services that share the IP, the announcing node, and
     * the last decision.
     */
    public static Verdict of(Facts facts) {
        if (facts.request == Request.THIS_NODE && facts.written.isPresent()) {
            return new Verdict.Node(facts.written.get());
        }
        if (facts.isNew) {
            return facts.known.<Verdict>map(Verdict.Node::new).orElseGet(() -> new Verdict.LeastLoaded(facts.written));
        }
        if (facts.request == Request.ANY_NODE) {
            return new Verdict.LeastLoaded(facts.announcer.or(facts::known));
        }
        return facts.announcer.or(facts::known).<Verdict>map(Verdict.Node::new).orElseGet(Verdict.Unchanged::new);
    }
}
