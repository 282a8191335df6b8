/**
 * Announces Service IPs in layer 2 mode, from the cluster's state to the frames.
 *
 * <p>One loop thread runs the {@link dev.metallbj.speaker.layer2.Announcer}, and is the only writer of the state in
 * these packages. Inputs from other threads wait in the {@link dev.metallbj.speaker.layer2.Inbox}. The output is an
 * immutable snapshot, which other threads read through one volatile field. Data flows in one direction, and no stage
 * depends on a later one:
 *
 * <pre>
 * ownership ranks the nodes, steps the ownership state machines and returns a plan for each Service (pure)
 * table    applies the plans to the table of IPs that this node replies for
 * send     sends claims and probes
 * listen   delivers received frames, and returns the Services to evaluate again
 * </pre>
 *
 * <p>{@code members} is the announcer's view of gossip, and {@code sync} replicates which speaker replies for which IP.
 * {@code telemetry} has the log lines, Events and metrics.
 * These packages must not depend on pcap4j, sysfs or the Kubernetes client. See behaviour 5, 6, 7, 9 and 10.
 */
@NullMarked
package dev.metallbj.speaker.layer2;

import org.jspecify.annotations.NullMarked;
