/**
 * Membership of a group by gossip, in the protocol of hashicorp/memberlist: the edge around {@link dev.metallbj.memberlist.wire} and
 * {@link dev.metallbj.memberlist.state}, with sockets, clock and random numbers.
 *
 * <p>Begin at {@link dev.metallbj.memberlist.MemberlistAgent} and {@link dev.metallbj.memberlist.Delegate}. Owns: the UDP and the TCP port, all streams
 * and their deadlines, the membership, and what is published of it. One thread, "gossip", does everything; others only leave requests. After a pause it
 * reads its sockets before its timers fire. All that a peer can make it hold is bounded, see {@link dev.metallbj.memberlist.Bounds}. Times inside are
 * those of {@link dev.metallbj.memberlist.LoopClock}. Must not know: the application, and what a change of the group means to it. Source:
 * docs/development/gossip.md.
 */
@NullMarked
package dev.metallbj.memberlist;

import org.jspecify.annotations.NullMarked;
