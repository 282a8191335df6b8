package dev.metallbj.speaker.datapath.analysis;

import dev.metallbj.config.Pool;
import dev.metallbj.election.Interfaces;
import java.util.Optional;

/**
 * A pool and the interfaces on which this node may announce its IPs.
 *
 * @param interfaces empty if no advertisement for the pool selects this node
 */
public record AdvertisedPool(Pool pool, Optional<Interfaces> interfaces) {}
