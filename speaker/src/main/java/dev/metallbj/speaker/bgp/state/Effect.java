package dev.metallbj.speaker.bgp.state;

import dev.metallbj.speaker.bgp.wire.MessageType;
import dev.metallbj.speaker.bgp.wire.Notification;
import java.util.Optional;

/** An action or notification that a session requests from its caller. */
public sealed interface Effect {
    /** Opens a connection and reports the result to the session. */
    record Dial() implements Effect {}

    /** Closes the connection or cancels the attempt, after sending the NOTIFICATION if there is one. */
    record Close(Optional<Notification> notification) implements Effect {}

    /** Counts a received message. */
    record Received(MessageType type) implements Effect {}

    /** Reports a change to the user. The same report never occurs twice in a row. */
    record Report(Kind kind, String text) implements Effect {}

    /** The kind of change in a report. */
    enum Kind {
        UP,
        /** An established session was lost. */
        DOWN,
        /** The speaker closed an established session on purpose. */
        ENDED,
        /** The session cannot be established. */
        REFUSED,
        /** Another process or BGPPeer on this node has a session with the router. */
        EXISTS,
        /** The router sent a NOTIFICATION. */
        NOTIFICATION
    }
}
