/**
 * Runs a real Kubernetes cluster on one machine, without Docker. Each node has its own namespaces, with containerd, the
 * bridge CNI plugin, kubelet and kube-proxy. {@link dev.metallbj.lab.cluster.LocalCluster} is the entry point, and
 * {@code lab/cluster/*.sh} runs inside the nodes.
 *
 * <p>Everything is removed with the run (see {@code dev.metallbj.lab.run}). Types are thread-safe unless they document
 * otherwise. The package does not depend on MetalLB. The flags follow Kubernetes 1.34 and containerd 1.6.
 */
@NullMarked
package dev.metallbj.lab.cluster;

import org.jspecify.annotations.NullMarked;
