package dev.metallbj.memberlist;

import dev.metallbj.memberlist.state.Member;
import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.memberlist.wire.NodeState;
import java.time.Duration;
import java.util.Optional;

/**
 * Listens to what the others say of this member when it comes to them, see {@link Reception}. For a moment after the first word only: later they know of its return, and
 * what they say is their answer to that. Knows no sockets and no clock. For the gossip thread.
 */
final class ReceptionTracker {
    /** What the second one says may correct the first, as at the start ({@link JoinTracker}). */
    private static final long MOMENT = Duration.ofMillis(300).toNanos();

    private static final long NEVER = Long.MAX_VALUE;

    /** What has been heard, the weakest first. */
    private enum Word {
        NONE,
        /** Not listed, or only as of now: that one may be a newcomer itself. */
        UNKNOWN,
        LIVE,
        GONE
    }

    private boolean isFirst = true;
    private long until = NEVER;
    private Word strongest = Word.NONE;
    private Reception reception = Reception.NONE;
    private long revision;

    Reception reception() {
        return reception;
    }

    /** Becomes another number whenever {@link #reception} says something new. */
    long revision() {
        return revision;
    }

    /** This member may have been missed. Does nothing while that is so already and nobody was met since. */
    void begin() {
        if (until != NEVER) {
            isFirst = false;
            until = NEVER;
            strongest = Word.NONE;
        }
    }

    /** It has nobody in sight, so somebody may have missed it. What was heard just now was the first word of its return. */
    void alone(long now) {
        if (now >= until) {
            begin();
        }
    }

    /**
     * An exchange has begun with somebody.
     *
     * @param entry what he says of this member, if anything
     * @param self this member as it was before
     */
    void listed(Optional<NodeState> entry, Member self, long now) {
        hear(entry.map(one -> word(one, self)).orElse(Word.UNKNOWN), entry.map(NodeState::meta), now);
    }

    /** Somebody says that this member is dead. Of the process before this one, only an exchange tells what it had said. */
    void buried(Member self, long now) {
        hear(Word.GONE, isFirst ? Optional.empty() : Optional.of(self.meta()), now);
    }

    private void hear(Word word, Optional<Bytes> meta, long now) {
        if (until == NEVER) {
            until = now + MOMENT;
        }
        // A dead message carries no metadata, and it can arrive before the push/pull sync that does.
        boolean addsMeta = word == Word.GONE
                && reception.meta().isEmpty()
                && !meta.orElse(Bytes.EMPTY).isEmpty();
        if (now < until && (word.compareTo(strongest) > 0 || addsMeta)) {
            Bytes remembered = word == Word.UNKNOWN ? Bytes.EMPTY : meta.orElse(reception.meta());
            strongest = word;
            revision++;
            reception = new Reception(now, word == Word.LIVE, remembered);
        }
    }

    /** Of a new process, whose incarnations begin anew, somebody who lists an older one has known the process before it. */
    private Word word(NodeState entry, Member self) {
        if (entry.status().isGone()) {
            return Word.GONE;
        }
        boolean isFromBefore = !isFirst
                || entry.incarnation() > self.incarnation()
                || entry.incarnation() == self.incarnation() && !entry.meta().equals(self.meta());
        return isFromBefore ? Word.LIVE : Word.UNKNOWN;
    }
}
