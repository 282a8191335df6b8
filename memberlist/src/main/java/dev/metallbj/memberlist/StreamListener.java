package dev.metallbj.memberlist;

import dev.metallbj.memberlist.wire.DropReason;
import dev.metallbj.memberlist.wire.Message;
import java.util.Optional;

/** Receives the events of a {@link StreamTable}. Called on the gossip thread; may open further streams. */
interface StreamListener {
    /** The reasons why an outbound stream ends without a response. */
    enum Failure {
        /** The peer's kernel refused the connection. */
        REFUSED,
        /** The connection attempt timed out, or there is no route. */
        NOT_CONNECTED,
        /** The stream was connected, but the response timed out. */
        NO_ANSWER,
        /** The peer closed the connection or sent invalid data. */
        BROKEN
    }

    /** Returns the request to send on an outbound stream that has just connected. */
    Message onConnected(Stream stream);

    /** Handles the response on an outbound stream. */
    void onResponse(Stream stream, Message answer);

    /** Handles the failure of an outbound stream. */
    void onFailure(Stream stream, Failure failure);

    /** Returns the response to an inbound request, or empty to close the stream. */
    Optional<Message> onRequest(Stream stream, Message request);

    /** Handles data that could not be decoded. */
    void onInvalidData(Stream stream, DropReason reason);
}
