package dev.metallbj.speaker.layer2.sync;

/** What this speaker knows about the holdings of another one. */
public enum Knowledge {
    /** It has reported all its holdings, and reports every change. */
    CURRENT,
    /** Its report is on the way. */
    PENDING,
    /** It is starting, and its report is late. Only the IPs that involve it still wait for that. */
    OVERDUE,
    /** It is not live, does not report, or does not respond to direct messages. Only the election applies to it. */
    NONE;

    /** Returns whether a decision that involves the speaker should wait for its report. */
    public boolean isAwaited() {
        return this == PENDING || this == OVERDUE;
    }
}
