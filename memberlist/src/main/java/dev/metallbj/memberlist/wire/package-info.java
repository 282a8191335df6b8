/**
 * The memberlist protocol on bytes: messages, their envelopes, and what arrives on UDP and TCP.
 *
 * <p>Owns: the message types, old-spec msgpack for exactly these messages, LZW, CRC and AES-GCM. Pure: bytes and
 * values in, bytes and values out; no I/O, no clock, no threads, no logging; a nonce is an argument. The decoders hold buffers and belong
 * to the one thread that uses them (the agent's loop); all else is immutable. No decoder throws for bad input: it names a
 * {@link dev.metallbj.memberlist.wire.DropReason}. Must not know: who is a member, sockets. Source: docs/development/gossip.md, "Wire format".
 */
@NullMarked
package dev.metallbj.memberlist.wire;

import org.jspecify.annotations.NullMarked;
