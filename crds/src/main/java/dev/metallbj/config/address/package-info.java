/**
 * Parses and validates the entries of a pool's {@code spec.addresses} (behaviour 1.1). The package is pure and
 * thread-safe.
 */
@NullMarked
package dev.metallbj.config.address;

import org.jspecify.annotations.NullMarked;
