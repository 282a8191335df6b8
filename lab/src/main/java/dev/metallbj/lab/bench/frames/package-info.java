/**
 * JMH benchmarks of ARP and NDP replies, the gossip codec and the gossip state machine. They have their own package
 * because JMH generates classes in a subpackage.
 *
 * <p>Runs on one thread in JVMs that JMH starts. Pure.
 */
@NullMarked
package dev.metallbj.lab.bench.frames;

import org.jspecify.annotations.NullMarked;
