package dev.metallbj.runtime.kubernetes.filter;

import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;

/**
 * Removes unused metadata from the JSON of a list, a watch or an object while it is received, so that memory use does
 * not depend on what users store there. It expects the API server's JSON in UTF-8. Use one instance per response, on
 * one thread at a time.
 *
 * <p>Managed fields, owner references and annotations other than MetalLB's are dropped. The end of a long annotation
 * value is replaced with its hash, so that different values stay different. Labels and annotations are dropped beyond a
 * total size.
 */
final class MetadataFilter {

    /** The number of bytes of an annotation value that are kept. The longest valid value, six addresses, has 167. */
    static final int VALUE_LIMIT = 1024;

    /**
     * The total size in bytes, including keys, after which further labels are dropped. Annotations have the same limit.
     * Kubernetes limits a label to 381 bytes but not the number of labels. Node feature labels take about 10 KiB.
     */
    static final int MAP_LIMIT = 32 * 1024;

    private static final byte[] METADATA = "metadata".getBytes(StandardCharsets.US_ASCII);
    private static final String METALLB_PREFIX = "metallb.";
    private static final Set<String> DROPPED_FIELDS = Set.of("managedFields", "ownerReferences");
    private static final Set<String> DROPPED_FIELDS_EXCEPT_OWNERS = Set.of("managedFields");

    private enum State {
        /** Outside the metadata, where all bytes are copied. */
        OUTSIDE,
        /** In the metadata or one of its maps, before a member name or the closing brace. */
        MEMBERS,
        NAME,
        COLON,
        VALUE
    }

    private enum Action {
        KEPT,
        DROPPED,
        /** The value is kept, but shortened if it is long. This applies to annotations. */
        SHORTENED
    }

    /** The nesting depth of a Kubernetes object's members. */
    private final int objectDepth;

    private Set<String> droppedFields = DROPPED_FIELDS;
    private State state = State.OUTSIDE;
    private int depth;
    private boolean inString;
    private boolean escaped;
    /** Whether the next string at {@link #objectDepth} is a member name. */
    private boolean nameExpected;
    /** The number of bytes of the current name that match {@link #METADATA}, or -1 after a mismatch. */
    private int matched = -1;

    /** The name of the open map within the metadata, or empty if none is open. */
    private String map = "";

    private boolean wroteMember;
    private boolean wroteMetadataMember;
    private int mapBytes;
    /** One character for each byte. */
    private final StringBuilder name = new StringBuilder();

    private final JsonValueScanner value = new JsonValueScanner();
    private Action action = Action.KEPT;
    private boolean valueBegun;
    private int valueBytes;
    /** The digest of the omitted part of a long value. */
    private Optional<MessageDigest> omitted = Optional.empty();

    /** A ByteArrayOutputStream would take a lock for each byte. */
    private ByteArrayBuilder output = new ByteArrayBuilder(0);

    private MetadataFilter(int objectDepth) {
        this.objectDepth = objectDepth;
    }

    /** Creates a filter for {@code {"items": [{"metadata": ...}]}}. */
    static MetadataFilter ofList() {
        return new MetadataFilter(3);
    }

    /** Creates a filter for lines of {@code {"type": ..., "object": {"metadata": ...}}}. */
    static MetadataFilter ofWatch() {
        return new MetadataFilter(2);
    }

    /** Creates a filter for {@code {"metadata": ...}}. */
    static MetadataFilter ofObject() {
        return new MetadataFilter(1);
    }

    /** Makes this filter keep owner references. */
    MetadataFilter withOwners() {
        droppedFields = DROPPED_FIELDS_EXCEPT_OWNERS;
        return this;
    }

    /** Filters the next buffer. The result may be empty. */
    ByteBuffer of(ByteBuffer buffer) {
        byte[] bytes;
        int begin;
        if (buffer.hasArray()) {
            bytes = buffer.array();
            begin = buffer.arrayOffset() + buffer.position();
        } else {
            bytes = new byte[buffer.remaining()];
            buffer.duplicate().get(bytes);
            begin = 0;
        }
        int end = begin + buffer.remaining();
        output = new ByteArrayBuilder(buffer.remaining());
        int at = begin;
        while (at < end) {
            at = state == State.OUTSIDE ? copyUntilMetadata(bytes, at, end) : at + consume(bytes[at]);
        }
        return ByteBuffer.wrap(output.toByteArray());
    }

    /** Copies bytes up to the start of an object's metadata. */
    private int copyUntilMetadata(byte[] bytes, int from, int end) {
        int at = from;
        while (at < end && state == State.OUTSIDE) {
            byte next = bytes[at++];
            if (inString) {
                inString(next);
            } else {
                structure(next);
            }
        }
        output.write(bytes, from, at - from);
        return at;
    }

    private void inString(byte next) {
        if (escaped) {
            escaped = false;
        } else if (next == '\\') {
            escaped = true;
            matched = -1;
        } else if (next == '"') {
            inString = false;
        } else if (matched >= 0) {
            matched = matched < METADATA.length && METADATA[matched] == next ? matched + 1 : -1;
        }
    }

    private void structure(byte next) {
        switch (next) {
            case '"' -> {
                inString = true;
                if (depth == objectDepth) {
                    matched = nameExpected ? 0 : -1;
                }
            }
            case '{', '[' -> {
                if (next == '{' && depth == objectDepth && matched == METADATA.length) {
                    state = State.MEMBERS;
                    map = "";
                    wroteMember = false;
                }
                depth++;
                matched = -1;
                nameExpected = next == '{';
            }
            case '}', ']' -> {
                depth--;
                matched = -1;
            }
            case ',' -> {
                nameExpected = true;
                matched = -1;
            }
            case ':' -> nameExpected = false;
            default -> {
                // Part of a number or a literal, or whitespace.
            }
        }
    }

    /** Returns the number of bytes consumed, which is 0 if the byte only ends the preceding value. */
    private int consume(byte next) {
        switch (state) {
            case MEMBERS -> {
                if (next == '"') {
                    name.setLength(0);
                    state = State.NAME;
                } else if (next == '}') {
                    closeMap();
                }
            }
            case NAME -> {
                // The API server allows only ASCII names, without escapes.
                if (next == '"') {
                    state = State.COLON;
                } else {
                    name.append((char) Byte.toUnsignedInt(next));
                }
            }
            case COLON -> {
                if (next == ':') {
                    value.begin();
                    valueBegun = false;
                    valueBytes = 0;
                    state = State.VALUE;
                }
            }
            default -> {
                return consumeValue(next);
            }
        }
        return 1;
    }

    private void closeMap() {
        output.write('}');
        if (map.isEmpty()) {
            state = State.OUTSIDE;
            depth--;
            nameExpected = false;
        } else {
            map = "";
            wroteMember = wroteMetadataMember;
        }
    }

    private int consumeValue(byte next) {
        if (!valueBegun) {
            if (next == ' ') {
                return 1;
            }
            valueBegun = true;
            if (next == '{' && opensMap()) {
                return 1;
            }
            action = action(next);
        }
        boolean cuttable = !value.inEscape() && !isContinuation(next);
        JsonValueScanner.Position position = value.take(next);
        if (position == JsonValueScanner.Position.AFTER) {
            state = State.MEMBERS;
            return 0;
        }
        boolean last = position == JsonValueScanner.Position.LAST;
        if (action == Action.SHORTENED && !last && isOmitted(cuttable)) {
            omitted.orElseThrow().update(next);
        } else if (action != Action.DROPPED) {
            if (last) {
                writeOmittedHash();
            }
            output.write(next);
            mapBytes++;
        }
        if (last) {
            state = State.MEMBERS;
        }
        return 1;
    }

    private boolean opensMap() {
        String member = name.toString();
        if (!map.isEmpty() || !member.equals("labels") && !member.equals("annotations")) {
            return false;
        }
        writeName();
        output.write('{');
        wroteMetadataMember = true;
        wroteMember = false;
        map = member;
        mapBytes = 0;
        state = State.MEMBERS;
        return true;
    }

    private Action action(byte first) {
        boolean annotation = map.equals("annotations");
        if (map.isEmpty()
                ? droppedFields.contains(name.toString())
                : mapBytes > MAP_LIMIT || annotation && !name.toString().startsWith(METALLB_PREFIX)) {
            return Action.DROPPED;
        }
        mapBytes += name.length();
        writeName();
        return annotation && first == '"' ? Action.SHORTENED : Action.KEPT;
    }

    private void writeName() {
        if (wroteMember) {
            output.write(',');
        }
        wroteMember = true;
        output.write('"');
        output.write(name.toString().getBytes(StandardCharsets.ISO_8859_1));
        output.write('"');
        output.write(':');
    }

    /** @param cuttable whether this byte starts a new character, outside an escape sequence */
    private boolean isOmitted(boolean cuttable) {
        valueBytes++;
        if (omitted.isEmpty() && cuttable && valueBytes > VALUE_LIMIT) {
            omitted = Optional.of(sha256());
        }
        return omitted.isPresent();
    }

    private void writeOmittedHash() {
        if (omitted.isPresent()) {
            byte[] hash = HexFormat.of().formatHex(omitted.get().digest()).getBytes(StandardCharsets.US_ASCII);
            output.write(hash, 0, hash.length);
            omitted = Optional.empty();
        }
    }

    private static boolean isContinuation(byte next) {
        return (next & 0xC0) == 0x80;
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
