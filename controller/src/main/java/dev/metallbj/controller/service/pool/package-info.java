/**
 * Builds the configuration in effect from the custom resources, and detects a legacy ConfigMap.
 *
 * <p>Owns the caches of IPAddressPools and Namespaces. The client's thread fills them, and the reconciler thread
 * applies them. It has no knowledge of Services. Specification: behaviour 1.
 */
@NullMarked
package dev.metallbj.controller.service.pool;

import org.jspecify.annotations.NullMarked;
