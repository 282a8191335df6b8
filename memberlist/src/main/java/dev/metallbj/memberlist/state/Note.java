package dev.metallbj.memberlist.state;

/** The protocol events that are counted for metrics. */
public enum Note {
    /** This node suspects a member after a failed local probe. */
    SUSPECTED,
    /** A member was declared dead immediately because its port refuses connections. */
    REFUSED,
    /** A member does not respond but its kernel does, so its process is paused. */
    PAUSED,
    /** This node refuted an update that listed it as suspect, as dead, or with other metadata. */
    REFUTED,
    /** A dead message about a member that had just responded was treated as a suspicion. */
    DOUBTED,
    /** An update with an invalid name, address, metadata or versions was ignored. */
    BAD_NEWS,
    /** This node was paused, and extended its suspicions by the length of the pause. */
    STALLED
}
