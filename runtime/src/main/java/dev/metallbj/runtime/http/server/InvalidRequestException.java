package dev.metallbj.runtime.http.server;

import java.io.IOException;

/** Reports a request that violates HTTP. The connection is closed after the error response. */
final class InvalidRequestException extends IOException {

    private static final long serialVersionUID = 1;

    private final int status;

    /**
     * Creates the exception.
     *
     * @param status an HTTP status, 4xx or 5xx
     * @param message one line that states the problem and the fix
     */
    InvalidRequestException(int status, String message) {
        super(message);
        this.status = status;
    }

    int status() {
        return status;
    }
}
