/**
 * The sockets of BGP and BFD, with the options that Java does not offer, and finding the way to a router. Linux only. What blocks runs on a thread
 * {@code bgp-dial}, which ends with its attempt.
 */
@NullMarked
package dev.metallbj.speaker.bgp.socket;

import org.jspecify.annotations.NullMarked;
