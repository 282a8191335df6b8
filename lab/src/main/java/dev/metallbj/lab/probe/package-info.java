/**
 * Observes Services from a client: ARP, NDP, ping, HTTP and UDP requests, packet captures, periodic probes, and reports
 * that are computed from their results.
 *
 * <p>This package owns pcap handles, with one reader thread each and one sender thread per probe. Results can be read
 * from any thread. It is not pure and does not depend on Kubernetes. References: RFC 826, RFC 4861.
 */
@NullMarked
package dev.metallbj.lab.probe;

import org.jspecify.annotations.NullMarked;
