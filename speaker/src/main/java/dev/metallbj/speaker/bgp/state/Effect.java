package dev.metallbj.speaker.bgp.state;

import dev.metallbj.speaker.bgp.wire.MessageType;
import dev.metallbj.speaker.bgp.wire.Notification;
import java.util.Optional;

/** What a session wants done, or told. */
public sealed interface Effect {
    /** Open a connection, and tell the session what came of it. */
    record Dial() implements Effect {}

    /** End the connection or the attempt, after this last message. */
    record Close(Optional<Notification> notification) implements Effect {}

    /** A message came. */
    record Received(MessageType type) implements Effect {}

    /** For the user; never the same twice in a row. */
    record Report(Kind kind, String text) implements Effect {}

    /** What a report is about. */
    enum Kind {
        UP,
        /** The session was up, and is lost. */
        DOWN,
        /** The session was up, and was ended here on purpose. */
        ENDED,
        /** The session does not come up. */
        REFUSED,
        /** Another program on this node has a session with the router. */
        EXISTS,
        /** The router has sent a NOTIFICATION. */
        NOTIFICATION
    }
}
