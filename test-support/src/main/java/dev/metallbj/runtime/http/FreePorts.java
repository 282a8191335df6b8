package dev.metallbj.runtime.http;

import java.io.IOException;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/**
 * Finds TCP ports for flags such as {@code --port}, where 0 disables the listener. Thread-safe.
 *
 * <p>The ports are below the ephemeral range, so the kernel does not give them to another socket before the component
 * listens. They are also below the ports of the lab's API servers.
 */
@NullMarked
public final class FreePorts {

    private static final int FIRST = 11_000;
    private static final int COUNT = 6_000;

    /** Starts at random, because several test JVMs run at once. */
    private static final AtomicInteger NEXT =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(COUNT));

    private FreePorts() {}

    /** Returns a port that is free on all addresses, and a different one at each call. */
    public static int next() {
        for (int attempt = 0; attempt < COUNT; attempt++) {
            try (ServerSocket socket = new ServerSocket(FIRST + NEXT.getAndIncrement() % COUNT)) {
                return socket.getLocalPort();
            } catch (IOException e) {
                // The port is in use, so try the next one.
            }
        }
        throw new IllegalStateException("no free port from " + FIRST + " to " + (FIRST + COUNT - 1));
    }
}
