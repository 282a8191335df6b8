/**
 * Provides the certificates and TLS settings of the HTTPS ports: PEM parsing, reloading, and an X.509 writer.
 *
 * <p>The classes are thread-safe and start no threads. Sources: RFC 5280 and RFC 7468.
 */
@NullMarked
package dev.metallbj.runtime.tls;

import org.jspecify.annotations.NullMarked;
