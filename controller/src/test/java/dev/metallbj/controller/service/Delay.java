package dev.metallbj.controller.service;

/** A queue of a {@link SimulatedReplica} that a history can hold back. */
enum Delay {
    SERVICE_WATCH("the leader's Service watch"),
    POOL_WATCH("the leader's pool watch"),
    /** The caches advance meanwhile, so they get ahead of the queued events. */
    RECONCILER("the reconciler thread"),
    REQUESTS("the controller's requests"),
    STANDBY("the standby's watches");

    private final String text;

    Delay(String text) {
        this.text = text;
    }

    @Override
    public String toString() {
        return text;
    }
}
