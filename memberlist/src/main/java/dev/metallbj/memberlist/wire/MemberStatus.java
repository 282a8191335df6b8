package dev.metallbj.memberlist.wire;

/** A node's membership status. */
public enum MemberStatus {
    /** The node responds, as far as is known. */
    ALIVE(0),
    /** The node failed a probe, and is declared dead unless it refutes in time. */
    SUSPECT(1),
    /** The node did not refute a suspicion. */
    DEAD(2),
    /** The node left gracefully. */
    LEFT(3);

    private final int code;

    MemberStatus(int code) {
        this.code = code;
    }

    static MemberStatus of(long code) throws MalformedMessageException {
        for (MemberStatus status : values()) {
            if (status.code == code) {
                return status;
            }
        }
        throw new MalformedMessageException(DropReason.OUT_OF_RANGE);
    }

    /** Returns the wire value. */
    int code() {
        return code;
    }

    /** Returns whether the node has died or left. */
    public boolean isGone() {
        return this == DEAD || this == LEFT;
    }
}
