/**
 * The HTTP/1.1 server behind every port (docs/development/adr/0019).
 *
 * <p>A port must respond regardless of what other clients do. Each has one non-blocking thread, and up to four threads
 * that run its handlers.
 *
 * <p>Sources: RFC 9110 and RFC 9112.
 */
@NullMarked
package dev.metallbj.runtime.http.server;

import org.jspecify.annotations.NullMarked;
