/**
 * Adapts the agent of the {@code memberlist} module to {@link dev.metallbj.speaker.membership.Gossip}.
 *
 * <p>This package passes Pods and nodes to the agent, exports the {@code metallb_memberlist_*} metrics and reports
 * problems to users. It runs on the agent's thread, and must not depend on the election or interpret membership
 * changes. See docs/development/gossip.md and behaviour 6.5 to 6.7.
 */
@NullMarked
package dev.metallbj.speaker.membership.agent;

import org.jspecify.annotations.NullMarked;
