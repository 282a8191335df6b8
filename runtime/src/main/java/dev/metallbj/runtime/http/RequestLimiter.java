package dev.metallbj.runtime.http;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the number of requests that a port handles at once, because each one takes memory and CPU. One client address
 * can never hold all permits. Thread-safe.
 */
final class RequestLimiter {

    private final int permits;
    private final Map<InetAddress, Integer> held = new HashMap<>();
    private int total;

    /** @param permits at least 2; one client can hold all but one of them */
    RequestLimiter(int permits) {
        this.permits = permits;
    }

    /** Waits for a permit, which the caller must release. */
    synchronized void acquire(InetAddress client) throws InterruptedException {
        while (total == permits || held.getOrDefault(client, 0) == permits - 1) {
            wait();
        }
        total++;
        held.merge(client, 1, Integer::sum);
    }

    synchronized void release(InetAddress client) {
        total--;
        held.computeIfPresent(client, (_, count) -> count == 1 ? null : count - 1);
        notifyAll();
    }
}
