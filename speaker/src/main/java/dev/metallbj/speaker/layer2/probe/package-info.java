/**
 * Decides which ARP and NDP frames this speaker adds to those of MetalLB, and what their responses show.
 *
 * <p>{@link dev.metallbj.speaker.layer2.probe.InterfaceMonitor} checks this node's own interfaces,
 * {@link dev.metallbj.speaker.layer2.probe.ProofTracker} finds the speakers that run although gossip has lost them, and
 * {@link dev.metallbj.speaker.layer2.probe.AddressConflictTracker} tracks foreign hosts. All frames share one
 * {@link dev.metallbj.speaker.layer2.probe.FrameBudget}. The package is pure, and is owned by the announcer's loop
 * thread. It knows Services only by name. See behaviour 7.
 */
@NullMarked
package dev.metallbj.speaker.layer2.probe;

import org.jspecify.annotations.NullMarked;
