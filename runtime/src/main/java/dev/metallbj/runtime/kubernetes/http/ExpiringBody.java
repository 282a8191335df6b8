package dev.metallbj.runtime.kubernetes.http;

import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.util.function.LongSupplier;

/**
 * A request body that cannot be read after the request's deadline. One thread reads it at a time.
 *
 * <p>A write must not leave the process after its deadline, because another replica may hold the Lease by then. The
 * timer that cancels the request is not enough: when a paused process resumes, the sending thread may run before it.
 * The JDK reads the body immediately before it writes to the connection, and the API server applies no write without
 * its body.
 */
final class ExpiringBody extends FilterInputStream {

    private final LongSupplier deadline;

    /** @param deadline in {@link System#nanoTime} */
    ExpiringBody(byte[] content, LongSupplier deadline) {
        super(new ByteArrayInputStream(content));
        this.deadline = deadline;
    }

    @Override
    public int read() throws IOException {
        checkDeadline();
        return in.read();
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        checkDeadline();
        return in.read(buffer, offset, length);
    }

    private void checkDeadline() throws IOException {
        if (in.available() > 0 && System.nanoTime() - deadline.getAsLong() >= 0) {
            throw new HttpTimeoutException("the request timed out before it was sent");
        }
    }
}
