/**
 * Gossip as the speakers use it: the agent of the module {@code memberlist} on one side, {@link dev.metallbj.speaker.gossip.Gossip} on the other.
 *
 * <p>Owns: which Pods and nodes the agent is told of, the series {@code metallb_memberlist_*}, and what users are told. Runs on the agent's thread. Must not
 * know: the election, what a change of the group means. Source: docs/development/gossip.md; behaviour 6.5 to 6.7.
 */
@NullMarked
package dev.metallbj.speaker.memberlist;

import org.jspecify.annotations.NullMarked;
