/**
 * Finds out by probing which hosts reply for an IP, and which speakers can be heard on each interface.
 *
 * <p>{@link dev.metallbj.speaker.layer2.probe.Neighbors} records who is heard,
 * {@link dev.metallbj.speaker.layer2.probe.Prober} runs ownership probes,
 * {@link dev.metallbj.speaker.layer2.probe.Auditor} checks other speakers continuously, and
 * {@link dev.metallbj.speaker.layer2.probe.AddressConflictTracker} tracks foreign hosts. The package is pure: it takes
 * the time, the gossip membership and replies, and returns probes and results. It is owned by the announcer's loop
 * thread. It must not depend on frames, and knows Services only by name. See behaviour 7.
 */
@NullMarked
package dev.metallbj.speaker.layer2.probe;

import org.jspecify.annotations.NullMarked;
