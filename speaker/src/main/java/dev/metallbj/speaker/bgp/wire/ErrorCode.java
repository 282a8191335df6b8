package dev.metallbj.speaker.bgp.wire;

/**
 * The codes and subcodes of the NOTIFICATIONs that the speaker sends or recognizes (RFC 4271 section 4.5, and RFC 4486,
 * 6608, 8538, 9384 and 9687).
 */
public enum ErrorCode {
    BAD_MARKER(1, 1),
    BAD_LENGTH(1, 2),
    BAD_TYPE(1, 3),
    MALFORMED_OPEN(2, 0),
    BAD_VERSION(2, 1),
    BAD_ASN(2, 2),
    BAD_IDENTIFIER(2, 3),
    UNSUPPORTED_PARAMETER(2, 4),
    BAD_HOLD_TIME(2, 6),
    UNSUPPORTED_CAPABILITY(2, 7),
    HOLD_TIMER_EXPIRED(4, 0),
    UNEXPECTED_IN_OPEN_SENT(5, 1),
    UNEXPECTED_IN_OPEN_CONFIRM(5, 2),
    UNEXPECTED_IN_ESTABLISHED(5, 3),
    PREFIX_LIMIT(6, 1),
    SHUTDOWN(6, 2),
    DECONFIGURED(6, 3),
    RESET(6, 4),
    REJECTED(6, 5),
    CONFIGURATION_CHANGED(6, 6),
    COLLISION(6, 7),
    HARD_RESET(6, 9),
    BFD_DOWN(6, 10),
    SEND_HOLD_TIMER_EXPIRED(8, 0),
    /** Any other code. */
    OTHER(0, 0);

    final int code;
    final int subcode;

    ErrorCode(int code, int subcode) {
        this.code = code;
        this.subcode = subcode;
    }
}
