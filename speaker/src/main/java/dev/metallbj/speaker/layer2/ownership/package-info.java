/**
 * Decides which IPs this node announces, with one state machine for each Service.
 *
 * <p>The inputs are the {@link dev.metallbj.speaker.layer2.ownership.ClusterView}, the open interfaces, the gossip
 * membership, the other speakers' holdings ({@code speaker.layer2.sync}) and proofs ({@code speaker.layer2.probe}). The
 * outputs are an {@link dev.metallbj.speaker.layer2.plan.AnnouncementPlan} for each Service, and a
 * {@link dev.metallbj.speaker.layer2.plan.Notice} for anything to report. The package is pure: it keeps state, but
 * does no I/O and takes time as an argument. It must not depend on logging or the code that applies its plans. See
 * behaviour 5, 6.5, 6.8 and 7.
 */
@NullMarked
package dev.metallbj.speaker.layer2.ownership;

import org.jspecify.annotations.NullMarked;
