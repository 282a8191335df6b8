package dev.metallbj.speaker.layer2.sync;

/** What this speaker knows about the holdings of another one. */
public enum Knowledge {
    /** It has reported all its holdings, and reports every change. */
    CURRENT,
    /** Its report is on the way. */
    PENDING,
    /** It is not live, does not report, or does not respond to direct messages. Only the election applies to it. */
    NONE
}
