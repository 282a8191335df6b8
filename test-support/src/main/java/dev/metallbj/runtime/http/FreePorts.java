package dev.metallbj.runtime.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.jspecify.annotations.NullMarked;

/**
 * Finds TCP ports for components that cannot choose their own, such as kube-apiserver. Thread-safe.
 *
 * <p>A port must stay free until the component listens, and while it restarts. Each JVM therefore reserves its own block
 * of ports, below the kernel's ephemeral range.
 */
@NullMarked
public final class FreePorts {

    private static final int FIRST = 11_000;
    private static final int END = 30_000;
    private static final int BLOCK_SIZE = 1_000;

    /** Holds the block's first port until the JVM exits. */
    private static final ServerSocket RESERVATION = reserveBlock();

    private static int offset;

    private FreePorts() {}

    /**
     * Returns a port that is free on all addresses, and a different one at each call until the block is used up.
     *
     * @throws IllegalStateException if all ports of the block are in use
     */
    public static synchronized int next() {
        int first = RESERVATION.getLocalPort();
        for (int attempt = 0; attempt < BLOCK_SIZE; attempt++) {
            offset = (offset + 1) % BLOCK_SIZE;
            try (ServerSocket socket = new ServerSocket(first + offset)) {
                return socket.getLocalPort();
            } catch (IOException e) {
                // The port is in use, so try the next one.
            }
        }
        throw new IllegalStateException("no free port from " + first + " to " + (first + BLOCK_SIZE - 1));
    }

    private static ServerSocket reserveBlock() {
        for (int first = FIRST; first < END; first += BLOCK_SIZE) {
            try {
                return new ServerSocket(first, 1, InetAddress.getLoopbackAddress());
            } catch (IOException e) {
                // Another JVM has this block, so try the next one.
            }
        }
        throw new IllegalStateException("other processes have reserved all ports from " + FIRST + " to " + (END - 1));
    }
}
