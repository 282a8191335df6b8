package dev.metallbj.speaker.layer2.probe;

import dev.metallbj.speaker.layer2.packet.ProofFrame;
import dev.metallbj.speaker.layer2.packet.Reach;
import dev.metallbj.speaker.layer2.packet.Reach.Side;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** What the proof frames of a speaker that gossip has lost have shown. Times are monotonic nanoseconds. */
final class LostSpeaker {
    static final long LONG_AGO = Long.MIN_VALUE / 2;

    /** Stands for the gossip interface, but only for the proofs that a second port has not sent. No name has a space. */
    static final String MAIN_LINK = "main link";

    /**
     * A speaker may respond while it is suspect and fail right afterwards, so this is only as long as it takes to get
     * the next response.
     */
    private static final long VALIDITY_WHILE_SUSPECT = Duration.ofMillis(460).toNanos();
    /** Covers six frames. */
    static final long VALIDITY = Duration.ofMillis(1_500).toNanos();
    /** A working watch lags by less than this. */
    private static final long MAX_VIEW_LAG = Duration.ofSeconds(2).toNanos();

    /** A speaker that returns from an outage is proven before gossip has found it, but not for this long. */
    private static final long MIN_LASTING = Duration.ofSeconds(2).toNanos();

    /**
     * How long the evidence of a split has to last: about MetalLB's detection time. Clients still reach the node, so an
     * earlier move would reset connections that only stall.
     */
    private static final long SPLIT_DELAY = Duration.ofSeconds(5).toNanos();

    /** The revisions that each speaker has to reach, because the other one had read them at the given time. */
    private record Lag(int own, int other, long since) {}

    private record Path(MainLink.Origin origin, String interfaceName) {}

    /** When the proof on each interface expires. */
    private final Map<String, Long> validUntil = new HashMap<>();

    private final Map<Path, Integer> counters = new HashMap<>();
    private Optional<Lag> lag = Optional.empty();
    private ApiView view = ApiView.SAME;
    private int readUpTo;
    private long splitSeenAt = LONG_AGO;
    private long provenSince;

    /** When a main link between the two nodes was last known to be down. */
    private long mainLinkDownAt = LONG_AGO;

    private boolean isLasting;
    private boolean isBlocked;
    private boolean wasAudible;

    /** When this speaker began to ask for its proof; {@link #LONG_AGO} if it has not. */
    long askedAt = LONG_AGO;
    /** When any of its frames last arrived. */
    long heardAt = LONG_AGO;

    /** What its last frame has reported. */
    Reach reach = new Reach(Side.CONNECTED, Set.of());

    /** Returns whether the frame is new, rather than a copy of the previous one on that path. */
    boolean isNew(ProofFrame.Received frame, MainLink.Origin origin) {
        int counter = frame.signed().content().counter();
        return !Objects.equals(counters.put(new Path(origin, frame.interfaceName()), counter), counter);
    }

    /** Records a response. Returns whether the speaker was not proven on that interface before. */
    boolean responded(String interfaceName, boolean isSuspect, long now) {
        // After a pause of this process, frames are processed before the old proofs are discarded.
        boolean hasLapsed = validUntil.values().stream().allMatch(until -> now >= until);
        provenSince = isSuspect || hasLapsed ? now : provenSince;
        boolean isNew = validUntil.put(interfaceName, now + (isSuspect ? VALIDITY_WHILE_SUSPECT : VALIDITY)) == null;
        mainLinkDownAt = isNew && interfaceName.equals(MAIN_LINK) ? now : mainLinkDownAt;
        return isNew;
    }

    /** Returns what still counts once gossip has found the speaker. On a slow network, it is soon lost again. */
    LostSpeaker found() {
        LostSpeaker member = new LostSpeaker();
        member.heardAt = heardAt;
        member.provenSince = heardAt;
        member.readUpTo = readUpTo;
        member.reach = reach;
        validUntil.forEach(
                (name, until) -> member.validUntil.put(name, Math.min(until, heardAt + VALIDITY_WHILE_SUSPECT)));
        return member;
    }

    /**
     * Returns whether {@link #isLasting} or {@link #isBlocked} has just become true.
     *
     * @param isMainLinkDown whether its main link is heard only on a second port, or one of the two lacks its address
     */
    boolean becomesLasting(boolean isMainLinkDown, long now) {
        boolean wasLasting = isLasting;
        boolean wasBlocked = isBlocked;
        mainLinkDownAt = isMainLinkDown ? now : mainLinkDownAt;
        isLasting = isProvenAnywhere() && now - provenSince >= MIN_LASTING;
        isBlocked = isLasting && now - mainLinkDownAt >= MIN_LASTING;
        return isLasting && !wasLasting || isBlocked && !wasBlocked;
    }

    /** Returns whether it has been proven for longer than gossip needs to find it after an outage. */
    boolean isLasting() {
        return isLasting;
    }

    /** Like {@link #isLasting}, but the time does not count in which a main link was down. */
    boolean isBlocked() {
        return isBlocked;
    }

    /** Returns whether it has read the API up to the resourceVersion. Frames carry only its lower half. */
    boolean hasRead(long revision) {
        return revision == 0 || readUpTo - (int) revision >= 0;
    }

    /** Compares the two views of the API. Returns whether {@link #view} has changed. */
    boolean compareViews(ProofFrame frame, int revision, int readUpTo, long now) {
        this.readUpTo = frame.readUpTo();
        Predicate<Lag> isOpen = each -> frame.readUpTo() - each.own < 0 || readUpTo - each.other < 0;
        lag = lag.filter(isOpen)
                .or(() -> Optional.of(new Lag(revision, frame.revision(), now)).filter(isOpen));
        ApiView before = view;
        view = lag.filter(open -> now - open.since >= MAX_VIEW_LAG)
                .map(_ -> frame.readUpTo() - readUpTo > 0 ? ApiView.NEWER : ApiView.OLDER)
                .orElse(ApiView.SAME);
        return view != before;
    }

    ApiView view() {
        return view;
    }

    /**
     * Records whether a response shows more than blocked gossip. A lost cable also stops the proofs on the gossip
     * interface. A firewall passes them, but keeps one side from reading the API. If the speaker already reports the
     * split, this side follows at once, so that both rank the sides alike.
     *
     * @param viewsFollowSides whether the views differ exactly where gossip fails
     * @param waited how much longer than usual gossip has waited for the speaker, which counts towards the delay
     */
    void checkForSplit(boolean viewsFollowSides, Duration waited, long now) {
        boolean passesArp = validUntil.containsKey(MAIN_LINK);
        if (passesArp && view == ApiView.SAME) {
            return;
        }
        long since = passesArp ? Math.max(provenSince, lag.orElseThrow().since) : provenSince;
        long delay = Math.max(SPLIT_DELAY - waited.toNanos(), MIN_LASTING);
        if (now - since >= delay && (!passesArp || viewsFollowSides) || reach.side() != Side.CONNECTED) {
            splitSeenAt = now;
        }
    }

    /** Returns whether it runs beyond a split of the cluster network. After a repair, gossip gets time to find it. */
    boolean isBeyondSplit(long now) {
        return isProvenAnywhere() && now - splitSeenAt < MIN_LASTING;
    }

    boolean isProvenAnywhere() {
        return !validUntil.isEmpty();
    }

    boolean isProvenOnAny(Set<String> interfaces) {
        return interfaces.stream().anyMatch(validUntil::containsKey);
    }

    /** Returns whether any of its frames is recent. */
    boolean isAudible(long now) {
        return now - heardAt < VALIDITY;
    }

    /** Discards the proofs that have expired. Returns whether there were any, or its frames have just stopped. */
    boolean expire(long now) {
        boolean fellSilent = wasAudible && !isAudible(now);
        wasAudible = isAudible(now);
        return validUntil.values().removeIf(until -> now >= until) || fellSilent;
    }

    /** Renews the proofs after this process was paused, because it could not ask for new ones. */
    void renew(long now) {
        validUntil.replaceAll((_, until) -> Math.max(until, now + VALIDITY_WHILE_SUSPECT));
    }

    long nextExpiry() {
        return validUntil.values().stream().mapToLong(Long::longValue).min().orElse(Long.MAX_VALUE);
    }
}
