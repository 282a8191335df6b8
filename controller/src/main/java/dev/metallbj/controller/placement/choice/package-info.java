/**
 * Chooses the home node of a Service's IPs (behaviour 3.6).
 *
 * <p>Owns the number of IPs per node, the eligible nodes and the order of precedence. Pure; runs on the reconciler
 * thread. It has no knowledge of watches or of how a home node is stored.
 */
@NullMarked
package dev.metallbj.controller.placement.choice;

import org.jspecify.annotations.NullMarked;
