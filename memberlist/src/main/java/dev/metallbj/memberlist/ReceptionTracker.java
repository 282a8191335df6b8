package dev.metallbj.memberlist;

import dev.metallbj.memberlist.state.Member;
import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.memberlist.wire.NodeState;
import java.time.Duration;
import java.util.Optional;

/**
 * Derives the {@link Reception} from how peers list this member when it joins. Only reports shortly after the first one
 * count, because later ones merely reflect this member's own messages. Does no I/O. Used by the gossip thread.
 */
final class ReceptionTracker {
    /** Within this time a later report may correct the first, as in {@link JoinTracker}. */
    private static final long CORRECTION_WINDOW = Duration.ofMillis(300).toNanos();

    private static final long NEVER = Long.MAX_VALUE;

    /** What a peer has reported about this member, from the weakest evidence to the strongest. */
    private enum Evidence {
        NONE,
        /** The peer does not list this member, or only its current process. The peer may be new itself. */
        UNKNOWN,
        LIVE,
        GONE
    }

    private boolean isFirstJoin = true;
    private long windowEnd = NEVER;
    private Evidence strongest = Evidence.NONE;
    private Reception reception = Reception.NONE;
    private long revision;

    Reception reception() {
        return reception;
    }

    /** Returns a number that changes whenever {@link #reception} does. */
    long revision() {
        return revision;
    }

    /**
     * Starts collecting reports again, because peers may have declared this member dead. Does nothing if no report has
     * arrived since the last call.
     */
    void begin() {
        if (windowEnd != NEVER) {
            isFirstJoin = false;
            windowEnd = NEVER;
            strongest = Evidence.NONE;
        }
    }

    /**
     * Records that no peer is alive, so peers may have declared this member dead. Reports that have only just arrived
     * belong to its return, and are kept.
     */
    void recordIsolation(long now) {
        if (now >= windowEnd) {
            begin();
        }
    }

    /**
     * Records how a peer lists this member in a push/pull sync.
     *
     * @param entry the peer's entry for this member, if it has one
     * @param self this member before the merge
     */
    void recordEntry(Optional<NodeState> entry, Member self, long now) {
        recordEvidence(
                entry.map(state -> classify(state, self)).orElse(Evidence.UNKNOWN), entry.map(NodeState::meta), now);
    }

    /** Records a dead message about this member. After a restart, only a sync reveals the previous metadata. */
    void recordDeadMessage(Member self, long now) {
        recordEvidence(Evidence.GONE, isFirstJoin ? Optional.empty() : Optional.of(self.meta()), now);
    }

    private void recordEvidence(Evidence evidence, Optional<Bytes> meta, long now) {
        if (windowEnd == NEVER) {
            windowEnd = now + CORRECTION_WINDOW;
        }
        // A dead message carries no metadata, and it can arrive before the push/pull sync that does.
        boolean addsMeta = evidence == Evidence.GONE
                && reception.meta().isEmpty()
                && !meta.orElse(Bytes.EMPTY).isEmpty();
        if (now < windowEnd && (evidence.compareTo(strongest) > 0 || addsMeta)) {
            Bytes remembered = evidence == Evidence.UNKNOWN ? Bytes.EMPTY : meta.orElse(reception.meta());
            strongest = evidence;
            revision++;
            reception = new Reception(now, evidence == Evidence.LIVE, remembered);
        }
    }

    /**
     * Classifies an entry. A new process restarts its incarnations, so a peer that lists a higher one, or the same one
     * with other metadata, knew the previous process.
     */
    private Evidence classify(NodeState entry, Member self) {
        if (entry.status().isGone()) {
            return Evidence.GONE;
        }
        boolean isFromBefore = !isFirstJoin
                || entry.incarnation() > self.incarnation()
                || entry.incarnation() == self.incarnation() && !entry.meta().equals(self.meta());
        return isFromBefore ? Evidence.LIVE : Evidence.UNKNOWN;
    }
}
