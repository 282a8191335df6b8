/**
 * Gossip-based group membership, compatible with hashicorp/memberlist. This package adds sockets, a clock and
 * randomness to {@link dev.metallbj.memberlist.wire} and {@link dev.metallbj.memberlist.state}.
 *
 * <p>Start with {@link dev.metallbj.memberlist.MemberlistAgent} and {@link dev.metallbj.memberlist.Delegate}. One
 * thread, "gossip", owns the ports, the streams and the membership; other threads only queue requests. After a pause,
 * it reads its sockets before it fires timers. {@link dev.metallbj.memberlist.ResourceLimits} limits the memory that a
 * peer can make it use. Internal times come from {@link dev.metallbj.memberlist.LoopClock}. The package must not depend
 * on the application. See docs/development/gossip.md.
 */
@NullMarked
package dev.metallbj.memberlist;

import org.jspecify.annotations.NullMarked;
