package dev.metallbj.speaker.layer2.capture;

import dev.metallbj.speaker.layer2.packet.Claim;

/** Receives other hosts' claims. Called on capture threads; must not block. */
@FunctionalInterface
public interface ClaimSink {
    /**
     * Queues one claim.
     *
     * @return false if the queue is full
     */
    boolean offer(Claim claim);
}
