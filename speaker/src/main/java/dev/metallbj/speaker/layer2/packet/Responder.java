package dev.metallbj.speaker.layer2.packet;

/**
 * Decides whether to reply to a captured frame, and writes the reply, for one interface and protocol (behaviour 6.1).
 *
 * <p>Immutable; it is replaced when the interface's addresses change. No method allocates, or throws because of a
 * frame's content. The caller must check that the snapshot is recent enough to reply from.
 */
public sealed interface Responder permits ArpResponder, NdpResponder {
    String interfaceName();

    /**
     * Handles a frame that arrived on this interface.
     *
     * @param frame starts with the Ethernet header
     * @param length the number of captured bytes
     * @param announced the snapshot to reply from
     * @param reply a separate buffer of at least {@link #replyLength} bytes. It receives the frame to send if the
     *     verdict is {@link FrameVerdict#REPLY}, and is otherwise unchanged
     */
    FrameVerdict respond(byte[] frame, int length, AnnouncedAddresses announced, byte[] reply);

    /**
     * Returns whether {@link Claim#read} would find another host's claim for a watched IP. This is independent of the
     * verdict: a request can be sent from a watched IP, and a request for an announced IP can also be a claim.
     */
    boolean isForeignClaim(byte[] frame, int length, AnnouncedAddresses announced);

    /** Returns the length of every reply, in bytes. */
    int replyLength();
}
