package dev.metallbj.speaker.bgp.wire;

/** The router has sent what ends the session. The message says why, for the user. */
public final class BadMessageException extends Exception {
    private final Notification notification;

    public BadMessageException(Notification notification, String reason) {
        super(reason, null, false, false);
        this.notification = notification;
    }

    /** What the router is told. */
    public Notification notification() {
        return notification;
    }
}
