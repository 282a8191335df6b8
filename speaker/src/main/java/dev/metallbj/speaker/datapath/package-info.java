/**
 * Detects node settings that keep packets from reaching announced IPs, and reports them in the log, a metric and
 * Events. It also caches the node's routes for the rest of the speaker.
 *
 * <p>This package reads {@code /proc} and tracks what has been reported; {@code analysis} evaluates the data.
 * {@link dev.metallbj.speaker.datapath.DataPathCheck} runs on its own thread, which no other thread waits for. The
 * package does not depend on packet capture, and uses gossip only to read the subnets of other nodes.
 */
@NullMarked
package dev.metallbj.speaker.datapath;

import org.jspecify.annotations.NullMarked;
