package dev.metallbj.memberlist;

/** The problems that a user can fix. */
public enum Problem {
    /** Packets are encrypted with a different key, or corrupted. */
    WRONG_KEY,
    /** This member has a key, but a peer does not encrypt. */
    NOT_ENCRYPTED,
    /** A peer encrypts, but this member has no key. */
    NO_KEY,
    /** Two members use the same name. */
    NAME_CONFLICT,
    /** The port cannot be opened: the address is not on this host, or the port is taken. */
    BIND_FAILED,
    /** A listed peer does not respond over TCP. */
    PEER_SILENT,
    /** A member responds over TCP, but never over UDP. */
    UDP_BLOCKED,
    /** A member responds over UDP, but not over TCP. */
    TCP_BLOCKED,
    /** A push/pull sync was rejected, for example because of incompatible protocol versions. */
    EXCHANGE_REFUSED,
    /** More unknown members have tried to join than the limit allows. */
    STRANGERS
}
