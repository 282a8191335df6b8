/**
 * Reads the node's network interfaces from the kernel and decides which are usable (behaviour 6.3).
 *
 * <p>{@link dev.metallbj.speaker.netlink.LinkMonitor} runs one thread and publishes immutable
 * {@link dev.metallbj.speaker.netlink.Links}. The package does not depend on announcements, packet capture or
 * Kubernetes. See Linux {@code Documentation/ABI/testing/sysfs-class-net}, and RFC 2863 section 3.1.13 for the
 * operational states.
 */
@NullMarked
package dev.metallbj.speaker.netlink;

import org.jspecify.annotations.NullMarked;
