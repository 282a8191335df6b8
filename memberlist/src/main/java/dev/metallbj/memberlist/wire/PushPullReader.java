package dev.metallbj.memberlist.wire;

import dev.metallbj.memberlist.wire.MsgpackReader.Fields;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a push/pull message incrementally. Complete entries are not parsed again, so a large message that arrives in
 * small pieces takes linear time.
 */
final class PushPullReader {
    private final Limits limits;
    private final List<NodeState> nodes = new ArrayList<>();
    private @Nullable Header header;
    /** The offset of the first unread part: the header, a node or the user state. */
    private int position;

    private record Header(int nodes, int userState, boolean join) {}

    /** @param start index of the first byte after the message type */
    PushPullReader(Limits limits, int start) {
        this.limits = limits;
        this.position = start;
    }

    /**
     * Continues reading.
     *
     * @param in covers all bytes of the message that have arrived
     * @throws MalformedMessageException with TRUNCATED if more bytes are needed; call it again when they arrive
     */
    Message.PushPull read(MsgpackReader in) throws MalformedMessageException {
        in.seek(position);
        Header known = header;
        if (known == null) {
            known = readHeader(in);
            header = known;
        }
        while (nodes.size() < known.nodes) {
            nodes.add(MessageDecoder.nodeState(in));
            commit(in);
        }
        return new Message.PushPull(known.join, nodes, in.take(known.userState));
    }

    private Header readHeader(MsgpackReader in) throws MalformedMessageException {
        long count = 0;
        long userState = 0;
        boolean join = false;
        Fields fields = in.fields(FieldNames.PUSH_PULL_HEADER);
        for (int field = fields.next(); field != Fields.END; field = fields.next()) {
            switch (field) {
                case 0 -> count = in.unsigned(Long.MAX_VALUE);
                case 1 -> userState = in.unsigned(Long.MAX_VALUE);
                default -> join = in.bool();
            }
        }
        if (count > limits.maxNodes() || userState > limits.maxContent()) {
            throw new MalformedMessageException(DropReason.TOO_LARGE);
        }
        commit(in);
        return new Header((int) count, (int) userState, join);
    }

    /** Marks everything read so far as complete. */
    private void commit(MsgpackReader in) {
        position = in.position();
        in.seek(position);
    }
}
