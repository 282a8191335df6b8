/**
 * Builds Ethernet segments on one machine. A segment is a bridge in a network namespace, and each host is another
 * namespace, connected by a veth pair. The machine's own interfaces and routes are not changed.
 *
 * <p>This package owns namespaces, links, addresses and network faults, and does not depend on Kubernetes. It is
 * thread-safe and not pure. {@link dev.metallbj.lab.network.Namespace#call} lists the restrictions on code that runs in
 * a namespace. References: network_namespaces(7), veth(4), and the bridge family in nft(8).
 */
@NullMarked
package dev.metallbj.lab.network;

import org.jspecify.annotations.NullMarked;
