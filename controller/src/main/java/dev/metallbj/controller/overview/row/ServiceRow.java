package dev.metallbj.controller.overview.row;

import dev.metallbj.controller.overview.Level;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A Service with its addresses.
 *
 * @param name {@code namespace/name}
 * @param pool that its addresses are from; empty without any
 * @param node that answers for them in layer 2; empty when none does, or it is not known
 * @param links the interfaces on which it answers; none = all of them
 * @param since when that node began
 * @param home the node where they are at home; empty when there is none
 * @param routedBy the nodes from which a router learns them by BGP
 * @param text what is not as it should be, and why; empty when all is
 * @param remedy what helps
 */
public record ServiceRow(
        String name,
        Level level,
        State state,
        List<String> addresses,
        String pool,
        String node,
        List<String> links,
        Optional<Instant> since,
        String home,
        List<String> routedBy,
        String text,
        String remedy) {
    /** How far it has come. */
    public enum State {
        /** A node answers for its addresses, or a router has a route to them. */
        ANNOUNCED,
        /** It has no address. */
        WAITING,
        /** It has one, and nobody answers for it. */
        SILENT,
        /** It has one, and who answers is not known here. */
        UNKNOWN;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The same as long as speakers may still be about to say who answers. */
    public ServiceRow settling() {
        return new ServiceRow(
                name,
                Level.OK,
                State.UNKNOWN,
                addresses,
                pool,
                node,
                links,
                since,
                home,
                routedBy,
                "A node is about to answer.",
                "");
    }
}
