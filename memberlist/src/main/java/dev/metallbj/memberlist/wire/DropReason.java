package dev.metallbj.memberlist.wire;

/** The reasons why a decoder drops input. The agent counts drops by reason. */
public enum DropReason {
    /** The message type is missing. */
    EMPTY,
    /** The input ends inside a value, or a length exceeds the remaining bytes. */
    TRUNCATED,
    /** The message type is unknown, or invalid for the transport (push/pull over UDP, gossip over TCP). */
    UNKNOWN_TYPE,
    /** The packet has a label. Newer versions of hashicorp/memberlist use labels to separate groups. */
    LABELLED,
    /** The checksum of the packet is wrong. */
    WRONG_CRC,
    /** The compression algorithm is not LZW. */
    UNKNOWN_COMPRESSION,
    /** The LZW codes are invalid or end too early. */
    BAD_COMPRESSION,
    /** The bytes, nodes or user state exceed the {@link Limits}. */
    TOO_LARGE,
    /** The envelopes are nested deeper than {@link Limits#maxDepth()}. */
    TOO_DEEP,
    /** A msgpack value or map key has the wrong type, or its first byte is invalid. */
    WRONG_TYPE,
    /** A number is too large for its field, or a node state is invalid. */
    OUT_OF_RANGE,
    /** A name is not valid UTF-8. Two different invalid names could decode to the same string. */
    NOT_TEXT,
    /** The protocol versions have 1 to 5 bytes, which crashes hashicorp/memberlist. */
    BAD_VERSIONS,
    /** A key is set, but the packet is unencrypted or has an unknown encryption version. */
    NOT_ENCRYPTED,
    /** The packet is shorter than an encrypted empty message. */
    TOO_SHORT_TO_DECRYPT,
    /** The packet was encrypted with a different key, or modified in transit. */
    WRONG_KEY,
    /** The padding of encryption version 0 is invalid. */
    BAD_PADDING,
    /** The stream is encrypted, but no key is set. UDP packets have no marker for encryption. */
    ENCRYPTED
}
