/**
 * Implements SWIM with Lifeguard as a state machine without a network or clock.
 *
 * <p>This package tracks members, probes, suspicions, broadcasts and their timers.
 * {@link dev.metallbj.memberlist.state.Membership#step} takes the time and one input, and returns the actions to
 * perform. It is pure: it has no I/O, threads or logging, and randomness is an argument. The agent's loop thread owns
 * the state. It must not depend on sockets or the application. See SWIM (Das, Gupta, Motivala 2002), Lifeguard (Dadgar,
 * Phillips, Currey 2017), and docs/development/gossip.md, "Membership" and "Differences from hashicorp/memberlist".
 *
 * <p>Times are monotonic nanoseconds from an origin of the caller's choice, and are never negative.
 */
@NullMarked
package dev.metallbj.memberlist.state;

import org.jspecify.annotations.NullMarked;
