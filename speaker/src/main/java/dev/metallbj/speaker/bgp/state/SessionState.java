package dev.metallbj.speaker.bgp.state;

/**
 * The states of RFC 4271 section 8.2.2. The speaker never listens, so Active is only the delay between two attempts.
 */
public enum SessionState {
    /** The session has ended permanently. */
    IDLE("Idle"),
    CONNECT("Connect"),
    ACTIVE("Active"),
    OPEN_SENT("OpenSent"),
    OPEN_CONFIRM("OpenConfirm"),
    ESTABLISHED("Established");

    private final String text;

    SessionState(String text) {
        this.text = text;
    }

    boolean isConnected() {
        return this == OPEN_SENT || this == OPEN_CONFIRM || this == ESTABLISHED;
    }

    /** Returns the name used in the RFC. */
    @Override
    public String toString() {
        return text;
    }
}
