package dev.metallbj.lab.gossip;

import dev.metallbj.config.IpAddress;

/**
 * Allocates loopback addresses from a /16 that is chosen by PID, so that concurrent lab processes do not collide.
 * Thread-safe.
 */
public final class LoopbackAddresses {
    private static final int MAX_ADDRESSES = 0xfffe;

    private final int network;
    private int allocated;

    public LoopbackAddresses() {
        // Uses 127.64.0.0 to 127.127.255.255, which avoids the commonly used loopback addresses.
        network = 127 << 24 | 64 << 16 | (int) (ProcessHandle.current().pid() & 0x3f) << 16;
    }

    /**
     * Returns an unused address.
     *
     * @throws IllegalStateException if none is left
     */
    public synchronized IpAddress next() {
        if (allocated == MAX_ADDRESSES) {
            throw new IllegalStateException("all loopback addresses are in use");
        }
        return IpAddress.ofV4(network | ++allocated);
    }
}
