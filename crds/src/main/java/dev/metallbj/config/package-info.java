/**
 * The validated model of IPAddressPool and L2Advertisement (behaviour 1, 4 and 5).
 *
 * <p>The package is pure: it has no I/O, clock or logging, and its values are immutable and thread-safe. It does not
 * depend on Kubernetes classes, which {@code dev.metallbj.crd} converts.
 */
@NullMarked
package dev.metallbj.config;

import org.jspecify.annotations.NullMarked;
