package dev.metallbj.memberlist;

/** The problems that a user can fix. */
public enum Problem {
    /** Packets that are encrypted with another key, or damaged. */
    WRONG_KEY,
    /** A key is set here and a peer does not encrypt. */
    NOT_ENCRYPTED,
    /** A peer encrypts and no key is set here. */
    NO_KEY,
    /** Two members use one name. */
    NAME_CONFLICT,
    /** The port cannot be opened: the address is not on this host, or the port is taken. */
    BIND_FAILED,
    /** The port of a listed peer does not answer by TCP. */
    PEER_SILENT,
    /** A member answers by TCP and never by UDP. */
    UDP_BLOCKED,
    /** A member lives, as UDP shows, and its port does not answer by TCP. */
    TCP_BLOCKED,
    /** A peer's protocol versions do not fit, or it refuses to talk. */
    EXCHANGE_REFUSED,
    /** More members have come that are not listed than are taken. */
    STRANGERS
}
