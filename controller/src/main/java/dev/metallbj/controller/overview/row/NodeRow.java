package dev.metallbj.controller.overview.row;

import dev.metallbj.controller.overview.Level;
import dev.metallbj.controller.overview.seen.SeenSession;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A node.
 *
 * @param text why it does not announce, where it does not; empty otherwise
 * @param addresses how many it answers for; one that several Services share is one
 * @param links its interfaces, as its speaker reports them
 * @param speaker the Pod there; empty without one
 * @param sessions its BGP sessions
 */
public record NodeRow(
        String name,
        Level level,
        State state,
        String text,
        int addresses,
        List<Link> links,
        Optional<Speaker> speaker,
        List<SeenSession> sessions) {
    /** What it does. */
    public enum State {
        /** It answers for addresses. */
        ANNOUNCES,
        /** It could. */
        READY,
        /** It cannot, or must not. */
        OUT;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** An interface: whether frames can pass. */
    public record Link(String name, String mac, boolean up) {}

    /** The speaker's Pod. */
    public record Speaker(String pod, String version, boolean ready) {}

    public NodeRow {
        links = List.copyOf(links);
    }
}
