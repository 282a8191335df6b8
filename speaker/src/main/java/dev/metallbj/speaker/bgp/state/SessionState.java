package dev.metallbj.speaker.bgp.state;

/** The states of RFC 4271 section 8.2.2. This speaker never listens, so that Active is only the pause between two attempts. */
public enum SessionState {
    /** Ended for good. */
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

    /** As the RFC writes it. */
    @Override
    public String toString() {
        return text;
    }
}
