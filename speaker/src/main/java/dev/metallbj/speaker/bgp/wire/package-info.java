/** BGP's messages on bytes, as far as a speaker that only announces needs them (RFC 4271 section 4). Pure; knows nothing of sessions. */
@NullMarked
package dev.metallbj.speaker.bgp.wire;

import org.jspecify.annotations.NullMarked;
