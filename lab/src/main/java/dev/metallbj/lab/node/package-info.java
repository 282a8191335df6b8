/**
 * Simulates the kubelet, kube-proxy and application Pods of each node: its Node and Pod objects, its endpoints, and a
 * data path that responds on Service IPs with the node's name.
 *
 * <p>Owns those API objects, the Service IPs on the nodes' loopback interfaces, and their listeners. One thread per
 * node serves traffic, and one reconciles the data path with the Services. Not pure.
 */
@NullMarked
package dev.metallbj.lab.node;

import org.jspecify.annotations.NullMarked;
