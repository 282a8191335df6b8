/**
 * Converts a Service into the immutable view that the planners read, and parses what the Service requests.
 *
 * <p>No I/O; any thread. Specification: behaviour 2 and 3.
 */
@NullMarked
package dev.metallbj.controller.service.request;

import org.jspecify.annotations.NullMarked;
