package dev.metallbj.speaker.bgp.wire;

import java.util.List;
import java.util.Optional;

/** The message types, in the order of their codes (RFC 4271 section 4.1, RFC 2918 section 3). */
public enum MessageType {
    OPEN(1, 29),
    UPDATE(2, 23),
    NOTIFICATION(3, 21),
    KEEPALIVE(4, 19),
    ROUTE_REFRESH(5, 23);

    private static final List<MessageType> ALL = List.of(values());

    final int code;
    private final int minLength;

    MessageType(int code, int minLength) {
        this.code = code;
        this.minLength = minLength;
    }

    static Optional<MessageType> of(int code) {
        return code >= 1 && code <= ALL.size() ? Optional.of(ALL.get(code - 1)) : Optional.empty();
    }

    boolean allows(int length) {
        return this == KEEPALIVE ? length == minLength : length >= minLength;
    }
}
