/**
 * Encodes and decodes the BGP messages that an announce-only speaker needs (RFC 4271 section 4). The package is pure
 * and does not depend on sessions.
 */
@NullMarked
package dev.metallbj.speaker.bgp.wire;

import org.jspecify.annotations.NullMarked;
