package dev.metallbj.speaker.bgp.wire;

/** The router has sent what ends the session. The message says why, for the user. */
public final class BadMessageException extends Exception {
    private final Notification answer;

    public BadMessageException(Notification answer, String reason) {
        super(reason, null, false, false);
        this.answer = answer;
    }

    /** What the router is told. */
    public Notification answer() {
        return answer;
    }
}
