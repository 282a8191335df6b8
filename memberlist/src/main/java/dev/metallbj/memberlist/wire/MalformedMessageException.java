package dev.metallbj.memberlist.wire;

/** Carries a {@link DropReason} inside a decoder. It has no stack trace, so that invalid input is cheap. */
final class MalformedMessageException extends Exception {
    private static final long serialVersionUID = 1;

    private final DropReason reason;

    MalformedMessageException(DropReason reason) {
        super(reason.name(), null, false, false);
        this.reason = reason;
    }

    DropReason reason() {
        return reason;
    }
}
