/**
 * Encodes and decodes the memberlist protocol's messages and envelopes for UDP and TCP.
 *
 * <p>This package has the message types, the old msgpack format, LZW, CRC and AES-GCM. It is pure: it has no I/O,
 * clock, threads or logging, and nonces are arguments. Decoders hold buffers and belong to one thread; everything else
 * is immutable. For invalid input, a decoder returns a {@link dev.metallbj.memberlist.wire.DropReason} instead of
 * throwing. It must not depend on membership or sockets. See docs/development/gossip.md, "Wire format".
 */
@NullMarked
package dev.metallbj.memberlist.wire;

import org.jspecify.annotations.NullMarked;
