package dev.metallbj.speaker.membership.meta;

import dev.metallbj.memberlist.wire.Bytes;
import java.util.Optional;

/** A message from one speaker to another, which memberlist sends in one UDP packet that may be lost. Immutable. */
public sealed interface DirectMessage permits SpoofCheckAck, HoldingReport, SilenceReport {
    /** Returns the content of the memberlist user message. */
    Bytes encode();

    /** Decodes a message. Returns empty if it is malformed or of an unknown type, and never throws. */
    static Optional<DirectMessage> decode(Bytes message) {
        return SpoofCheckAck.decode(message)
                .<DirectMessage>map(ack -> ack)
                .or(() -> HoldingReport.decode(message))
                .or(() -> SilenceReport.decode(message));
    }
}
