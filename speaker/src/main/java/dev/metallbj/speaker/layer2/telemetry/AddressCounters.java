package dev.metallbj.speaker.layer2.telemetry;

import dev.metallbj.runtime.metrics.Counter;

/**
 * The counters of one IP, resolved in advance so that the capture threads can count without allocating.
 *
 * @param requests the requests that this node had to reply to
 * @param responses the replies sent
 * @param gratuitous the gratuitous frames sent
 */
public record AddressCounters(Counter requests, Counter responses, Counter gratuitous) {}
