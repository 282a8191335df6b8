package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.config.HomeNode;
import dev.metallbj.speaker.layer2.standin.StandIns.Verdict;
import dev.metallbj.speaker.layer2.sync.Holder;
import dev.metallbj.speaker.layer2.sync.Knowledge;
import dev.metallbj.speaker.membership.meta.Holding.Tenure;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The situation of speaker {@code self}. Until a test changes a field, all speakers are healthy and have reported. */
final class FakeSituation implements Situation {
    static final String SELF = "self";

    long now;
    Exit exit = Exit.NONE;
    List<String> ranking = List.of(SELF, "other");
    Optional<HomeNode> home = Optional.empty();
    long revision = 10;
    boolean isCaughtUp = true;
    boolean keepsByApi;
    boolean canAnnounce = true;
    boolean canServe = true;
    boolean lacksClientInterface;
    Optional<Holder> holder = Optional.empty();
    boolean isConfirmedByAll;
    boolean usesGossip = true;
    boolean mayShareFailure;
    boolean mayCover;
    boolean mayBeIsolated;
    long awaitsEvidenceUntil = Long.MIN_VALUE;
    long claimedAt = Long.MIN_VALUE;
    Optional<String> claimant = Optional.empty();
    Verdict standIn = Verdict.NO;
    final Map<String, Knowledge> knowledge = new HashMap<>();
    final Set<String> lost = new HashSet<>();
    final Set<String> keeping = new HashSet<>();

    /** The resourceVersion in the proof of each lost speaker. */
    final Map<String, Long> proven = new HashMap<>();

    @Override
    public long now() {
        return now;
    }

    @Override
    public String self() {
        return SELF;
    }

    @Override
    public Exit exit() {
        return exit;
    }

    @Override
    public List<String> ranking() {
        return ranking;
    }

    @Override
    public Optional<HomeNode> home() {
        return home;
    }

    @Override
    public long revision() {
        return revision;
    }

    @Override
    public long readUpTo() {
        return revision;
    }

    @Override
    public boolean isCaughtUpWith(String speaker) {
        return isCaughtUp;
    }

    @Override
    public boolean canAnnounce() {
        return canAnnounce;
    }

    @Override
    public boolean lacksReadyEndpoint(String node) {
        return false;
    }

    @Override
    public boolean reportsInterface(String node) {
        return true;
    }

    @Override
    public boolean canServe() {
        return canServe;
    }

    @Override
    public Optional<Holder> holder() {
        return holder;
    }

    @Override
    public Knowledge knowledge(String speaker) {
        return knowledge.getOrDefault(speaker, lost.contains(speaker) ? Knowledge.NONE : Knowledge.CURRENT);
    }

    @Override
    public boolean isReportPending() {
        return knowledge.containsValue(Knowledge.PENDING);
    }

    @Override
    public boolean isConfirmedByAll(long since) {
        return isConfirmedByAll;
    }

    @Override
    public boolean usesGossip() {
        return usesGossip;
    }

    @Override
    public boolean isMember(String node) {
        return !lost.contains(node);
    }

    @Override
    public boolean hasProvenToRead(String node, long wanted) {
        return proven.containsKey(node) && proven.get(node) >= wanted;
    }

    @Override
    public boolean isAudible(String node) {
        return proven.containsKey(node);
    }

    @Override
    public long claimedAt() {
        return claimedAt;
    }

    @Override
    public Optional<String> claimant() {
        return claimant;
    }

    @Override
    public boolean mayBeIsolated() {
        return mayBeIsolated;
    }

    @Override
    public boolean hasFailed(String node) {
        return lost.contains(node) && !proven.containsKey(node);
    }

    @Override
    public boolean lacksClientInterface() {
        return lacksClientInterface;
    }

    @Override
    public boolean keeps(String node, Tenure tenure) {
        return keeping.contains(node);
    }

    @Override
    public boolean keepsByApi(String node, Tenure tenure) {
        return keepsByApi;
    }

    @Override
    public boolean isOutrankedBy(String node) {
        return ranking.indexOf(node) < ranking.indexOf(SELF);
    }

    @Override
    public boolean mayShareFailure(Ownership.Owner owner) {
        return mayShareFailure;
    }

    @Override
    public long awaitsEvidenceUntil(Optional<String> owner) {
        return awaitsEvidenceUntil;
    }

    @Override
    public boolean mayCover(Ownership.Owner owner) {
        return mayCover;
    }

    @Override
    public boolean mayHaveStandIn(String node) {
        return false;
    }

    @Override
    public Verdict standIn(String node, Tenure tenure) {
        return standIn;
    }
}
