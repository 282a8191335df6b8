package dev.metallbj.speaker.bgp.wire;

/** Signals a message from the router that ends the session. The exception's message is meant for the user. */
public final class BadMessageException extends Exception {
    private final Notification notification;

    public BadMessageException(Notification notification, String reason) {
        super(reason, null, false, false);
        this.notification = notification;
    }

    /** Returns the NOTIFICATION to send to the router. */
    public Notification notification() {
        return notification;
    }
}
