/**
 * Provides the Linux features that the JDK lacks: setns(2), signals, process start times, and the iproute2 and nftables
 * commands.
 *
 * <p>The package is stateless and thread-safe, and does not depend on Kubernetes. See setns(2), kill(2) and proc(5).
 */
@NullMarked
package dev.metallbj.lab.linux;

import org.jspecify.annotations.NullMarked;
