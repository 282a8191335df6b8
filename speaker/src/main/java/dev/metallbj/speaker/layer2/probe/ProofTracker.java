package dev.metallbj.speaker.layer2.probe;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.ProofFrame;
import dev.metallbj.speaker.layer2.packet.Reach;
import dev.metallbj.speaker.layer2.packet.Reach.Side;
import dev.metallbj.speaker.membership.FailoverTime;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.Links;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Finds the speakers that run although gossip has lost them, by exchanging {@link ProofFrame}s (behaviour 7.2).
 *
 * <p>One broadcast frame both asks all lost speakers and responds to all of them, so the rate does not depend on their
 * number. Nothing is sent while gossip reaches every speaker.
 *
 * <p>Owned by the announcer's loop thread. Times are monotonic nanoseconds.
 */
public final class ProofTracker {
    /** How long a takeover waits for a proof. It begins with the suspicion, so it does not delay a failover. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofMillis(140);

    private static final Duration URGENT_INTERVAL = Duration.ofMillis(60);
    private static final long INTERVAL = Duration.ofMillis(250).toNanos();
    private static final long MIN_RESPONSE_INTERVAL = Duration.ofMillis(200).toNanos();
    /** The last frame of the budget is sent only when the shortest proof is about to expire. */
    private static final long RESERVE_INTERVAL = Duration.ofMillis(400).toNanos();

    /** While no lost speaker is heard, the group as a whole sends one frame in each {@link #INTERVAL}, or fewer. */
    private static final long MIN_SEARCH_INTERVAL = Duration.ofSeconds(1).toNanos();
    /** A frame responds to the requests of this period. */
    private static final long REQUEST_VALIDITY = Duration.ofMillis(600).toNanos();

    /** A speaker's last frames may arrive this long after it has left. Its successor responds later than that. */
    private static final long MAX_FRAME_DELAY = Duration.ofMillis(500).toNanos();

    private static final int MAX_MACS = 1_024;

    /** A frame to broadcast on an interface. */
    public record Outgoing(String interfaceName, ProofFrame.Signed signed) {}

    private static final class Channel {
        /** Since when proofs could have arrived. Their absence before that shows nothing. */
        long usableSince;

        long sentAt = LostSpeaker.LONG_AGO;
        long respondedAt = LostSpeaker.LONG_AGO;
        long requestedAt = LostSpeaker.LONG_AGO;
        boolean owesResponse;
        /** When a member last sent a request. Its response is a broadcast, so this speaker need not repeat it. */
        long overheardAt = LostSpeaker.LONG_AGO;

        String overheardSender = "";
        int overheardAddressee = ProofFrame.NO_REQUEST;
        boolean mayRespond;
        int framesSent;

        Channel(long openedAt) {
            this.usableSince = openedAt;
        }

        boolean hasOverheardRequest(String node, long since) {
            return overheardAt >= since
                    && !overheardSender.equals(node)
                    && ProofFrame.addresses(overheardAddressee, node);
        }
    }

    private final String self;
    private final Segments segments;
    private final MainLinkMonitor mainLink;
    private final Mac key;
    private final ProofClock clock;
    private final long responseTimeout;
    private final long urgentInterval;
    private final Map<String, LostSpeaker> lost = new TreeMap<>();

    /** The members that were heard recently. One that is lost next will not repeat its response at once. */
    private final Map<String, LostSpeaker> overheard = new HashMap<>();

    private final Map<String, Channel> channels = new TreeMap<>();
    private final Map<MacAddress, String> senders = new HashMap<>();

    /** The interfaces as the lost speakers know them from gossip. They remember one with a subnet while it is down. */
    private final Map<String, Link> gossiped = new HashMap<>();

    private String gossipInterface = "";
    private boolean changed;
    private boolean reconnected;
    private Set<String> beyondSplit = Set.of();
    private Side side = Side.CONNECTED;

    private long respondedAt = LostSpeaker.LONG_AGO;
    private long urgentUntil = LostSpeaker.LONG_AGO;
    private int urgentAddressee = ProofFrame.LOST;

    /**
     * @param mainLink receives the valid frames
     * @param secret the key material that all speakers share
     */
    public ProofTracker(
            String self,
            Segments segments,
            MainLinkMonitor mainLink,
            byte[] secret,
            ProofClock clock,
            Duration failoverTime) {
        this.clock = clock;
        this.responseTimeout =
                FailoverTime.scale(RESPONSE_TIMEOUT, failoverTime).toNanos();
        this.urgentInterval = FailoverTime.scale(URGENT_INTERVAL, failoverTime).toNanos();
        this.self = self;
        this.segments = segments;
        this.mainLink = mainLink;
        try {
            this.key = Mac.getInstance("HmacSHA256");
            key.init(new SecretKeySpec(secret, key.getAlgorithm()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has HmacSHA256", e);
        }
    }

    /**
     * Applies a change of the {@link Segments} or the speakers.
     *
     * @param interfaces those on which IPs may be announced; empty turns the frames off
     * @param gossipInterface the one that has the gossip address, where missing proofs show a split
     * @param speakerNodes the other nodes that have a speaker Pod
     * @param watched the nodes from which this one would take over; they are asked as soon as they are suspect
     * @param announces whether this speaker announces the IPs that it wins, which is what its responses state
     */
    public void follow(
            Set<String> interfaces,
            String gossipInterface,
            Set<String> speakerNodes,
            Set<String> watched,
            boolean announces,
            long now) {

        this.gossipInterface = gossipInterface;
        Set<String> names = new HashSet<>(interfaces);
        if (!names.isEmpty() && segments.links().containsKey(gossipInterface)) {
            names.add(gossipInterface);
        }
        channels.keySet().retainAll(names);
        names.forEach(name -> channels.computeIfAbsent(name, _ -> new Channel(now)));
        GroupSnapshot group = segments.group();
        Set<String> missing = new HashSet<>(speakerNodes);
        missing.addAll(group.peers().keySet());
        missing.removeIf(node -> group.status(node) == Status.ALIVE
                || group.status(node) == Status.LEFT && !speakerNodes.contains(node)
                || group.peers().containsKey(node) && group.meta(node).isEmpty());
        changed |= lost.entrySet().stream()
                .anyMatch(entry -> !missing.contains(entry.getKey())
                        && !group.isLive(entry.getKey())
                        && entry.getValue().isProvenAnywhere());
        lost.forEach((node, speaker) -> {
            if (group.status(node) == Status.ALIVE) {
                overheard.put(node, speaker.found());
            }
        });
        lost.keySet().retainAll(missing);
        // A proof ends with the speaker that gave it. It would otherwise end the stand-in for that speaker.
        overheard
                .entrySet()
                .removeIf(entry ->
                        group.isExiting(entry.getKey()) || isFromBeforeExit(entry.getKey(), entry.getValue().heardAt));
        lost.entrySet().removeIf(entry -> isFromBeforeExit(entry.getKey(), entry.getValue().heardAt));
        boolean isOutdated = missing.stream().anyMatch(node -> group.meta(node).isPresent());
        channels.forEach((name, channel) -> {
            // They would leave IPs to this node for which it no longer ranks itself first.
            Link link = Objects.requireNonNull(segments.links().get(name));
            Link before = isOutdated ? gossiped.getOrDefault(name, link) : link;
            gossiped.put(name, before);
            channel.mayRespond = announces
                    && link.networks().containsAll(before.networks())
                    && (link.carriesNdp() || !before.carriesNdp());
        });
        gossiped.values().removeIf(link -> link.networks().isEmpty() && !channels.containsKey(link.name()));
        for (String node : missing) {
            LostSpeaker speaker = lost.computeIfAbsent(
                    node, _ -> Objects.requireNonNullElseGet(overheard.remove(node), LostSpeaker::new));
            boolean isNeeded = group.status(node) == Status.DEAD || group.isLive(node) && watched.contains(node);
            if (isNeeded && speaker.askedAt == LostSpeaker.LONG_AGO) {
                // A busy loop notices a suspicion late. That must not extend the wait beyond the suspect's death.
                speaker.askedAt = group.isLive(node)
                        ? Math.clamp(
                                Objects.requireNonNull(group.peers().get(node)).since(), now - urgentInterval, now)
                        : now;
                askUrgently(node, now);
            }
        }
    }

    /** Returns whether a frame that arrived at this time came from a speaker that has left. */
    private boolean isFromBeforeExit(String node, long arrivedAt) {
        GroupSnapshot.Peer peer = segments.group().peers().get(node);
        return peer != null && peer.status() == Status.LEFT && arrivedAt < peer.since() + MAX_FRAME_DELAY;
    }

    /** Forgets the interfaces that have been deleted. */
    public void retainInterfaces(Links existing) {
        gossiped.keySet().removeIf(name -> existing.byName(name).isEmpty());
    }

    private void askUrgently(String node, long now) {
        if (!channels.values().stream().allMatch(channel -> channel.hasOverheardRequest(node, now - responseTimeout))) {
            boolean isOnly = now >= urgentUntil || urgentAddressee == ProofFrame.addressee(node);
            urgentAddressee = isOnly ? ProofFrame.addressee(node) : ProofFrame.ALL;
            urgentUntil = now + responseTimeout;
        }
    }

    /**
     * Processes a frame. One with a wrong tag is ignored, and an old one only gets a response.
     *
     * @param revision and {@code readUpTo} describe this speaker's view of the API, as in {@link ProofFrame}
     */
    public void received(ProofFrame.Received frame, long revision, long readUpTo, long now) {
        ProofFrame content = frame.signed().content();
        Channel channel = channels.get(frame.interfaceName());
        Optional<String> sender = Stream.concat(lost.keySet().stream(), segments.group().peers().keySet().stream())
                .filter(node -> frame.signed().isFrom(node, key))
                .findFirst();
        if (channel == null || sender.isEmpty() || isFromBeforeExit(sender.get(), now)) {
            return;
        }
        boolean isLost = lost.containsKey(sender.get());
        LostSpeaker speaker = (isLost ? lost : overheard).computeIfAbsent(sender.get(), _ -> new LostSpeaker());
        MainLink.Origin origin = mainLink.link().origin(frame, sender.get());
        if (!speaker.isNew(frame, origin)) {
            return;
        }
        boolean isRequest = content.addressee() != ProofFrame.NO_REQUEST;
        if (isLost ? isRequest : ProofFrame.addresses(content.addressee(), self)) {
            channel.requestedAt = now;
            channel.owesResponse |=
                    mayRespond(frame.interfaceName(), channel) && now - channel.respondedAt >= MIN_RESPONSE_INTERVAL;
        }
        if (!clock.receive(frame.signed().millis(), now)) {
            // It may be the sender's clock that is behind. The response sets it.
            return;
        }
        mainLink.received(frame, sender.get(), origin, now);
        if (isRequest && !isLost) {
            channel.overheardAt = now;
            channel.overheardSender = sender.get();
            channel.overheardAddressee = content.addressee();
        }
        // A speaker that cannot receive is never proven, but may have misdirected clients while it was out of reach.
        boolean endsSilence = lost.values().stream().noneMatch(other -> other.isAudible(now));
        speaker.heardAt = now;
        segments.heardNode(frame.interfaceName());
        if (senders.size() < MAX_MACS) {
            senders.put(frame.source(), sender.get());
        }
        respondedAt = content.responds() ? now : respondedAt;
        boolean isDead = isLost && !segments.group().isLive(sender.get());
        boolean isProven = content.responds() && speaker.responded(frame.interfaceName(), !isDead, now);
        if (content.responds()
                && frame.interfaceName().equals(gossipInterface)
                && origin != MainLink.Origin.SECOND_PORT) {
            isProven |= speaker.responded(LostSpeaker.MAIN_LINK, !isDead, now);
        }
        if (isDead && isProven) {
            // An outage of this interface may have just ended. The other speakers respond with their next frames.
            channel.usableSince = now + INTERVAL;
        }
        boolean viewChanged = speaker.compareViews(content, (int) revision, (int) readUpTo, now);
        Reach reach = frame.signed().reach();
        boolean reachChanged = !reach.equals(speaker.reach);
        speaker.reach = reach;
        changed |= (speaker.becomesLasting(isMainLinkDown(frame, sender.get(), origin), now)
                        || isProven
                        || viewChanged
                        || reachChanged)
                && isDead;
        if (isDead && content.responds()) {
            Duration failoverTime = FailoverTime.of(segments.group(), sender.get());
            speaker.checkForSplit(viewsFollowSides(), FailoverTime.excess(failoverTime), now);
        }
        reconnected |= isDead && (isProven || endsSilence && segments.group().hasLive());
    }

    /** A link that has carrier, but still waits for DHCP, passes proofs and no gossip. */
    private boolean isMainLinkDown(ProofFrame.Received frame, String node, MainLink.Origin origin) {
        return mainLink.misses(node)
                || frame.interfaceName().equals(gossipInterface)
                        && origin != MainLink.Origin.SECOND_PORT
                        && segments.eitherLacksAddress(node, frame.senderIp(), gossipInterface);
    }

    private boolean mayRespond(String interfaceName, Channel channel) {
        return channel.mayRespond && !mainLink.withholdsProofs(interfaceName);
    }

    /** If a lost speaker shares this one's view, or a member has a newer one, a single node has only lost the API server. */
    private boolean viewsFollowSides() {
        return lost.values().stream().noneMatch(other -> other.isProvenAnywhere() && other.view() == ApiView.SAME)
                && overheard.values().stream().noneMatch(member -> member.view() == ApiView.NEWER);
    }

    /** Returns when any speaker last responded. */
    public long respondedAt() {
        return respondedAt;
    }

    /** Returns when the last proof of a speaker that gossip has lost arrived, or a time long ago. */
    public long heardAt(String node) {
        LostSpeaker speaker = lost.get(node);
        return speaker == null ? LostSpeaker.LONG_AGO : speaker.heardAt;
    }

    /** Returns whether a frame of a lost speaker has arrived since this one began to ask for its proof. */
    public boolean wasHeardSinceAsked(String node) {
        LostSpeaker speaker = lost.get(node);
        return speaker != null && speaker.askedAt != LostSpeaker.LONG_AGO && speaker.heardAt >= speaker.askedAt;
    }

    /** Returns whether no speaker has responded to the last two requests. */
    public boolean isSilent(long now) {
        return now - respondedAt > REQUEST_VALIDITY;
    }

    /** Returns the interfaces on which no proof arrives, although proofs have arrived on another for a while. */
    public Set<String> silentInterfaces() {
        if (lost.values().stream().noneMatch(speaker -> speaker.isLasting() && speaker.isProvenAnywhere())) {
            return Set.of();
        }
        return channels.keySet().stream()
                .filter(name -> lost.values().stream().noneMatch(speaker -> speaker.isProvenOnAny(Set.of(name))))
                .collect(Collectors.toSet());
    }

    /** Returns whether gossip to a lost speaker is evidently blocked, rather than about to recover with a main link. */
    public boolean isBlocked(String node) {
        LostSpeaker speaker = lost.get(node);
        return speaker != null && speaker.isBlocked();
    }

    /** Returns whether a lost speaker has been proven for longer than gossip needs to find it after an outage. */
    public boolean isLasting(String node) {
        LostSpeaker speaker = lost.get(node);
        return speaker != null && speaker.isLasting();
    }

    /** Returns whether a lost speaker has read the API up to the resourceVersion. */
    public boolean hasRead(String node, long revision) {
        LostSpeaker speaker = lost.get(node);
        return speaker != null && speaker.hasRead(revision);
    }

    /**
     * Returns the speakers that gossip considers dead, and that have a valid proof on each interface's segment.
     *
     * @param needsMainLink whether a second port is no substitute for the gossip interface
     */
    public Set<String> proven(Supplier<Set<String>> interfaces, BooleanSupplier needsMainLink) {
        if (lost.values().stream().noneMatch(LostSpeaker::isProvenAnywhere)) {
            return Set.of();
        }
        List<Set<String>> required = interfaces.get().stream()
                .map(segments::onSameSegment)
                .map(names -> names.contains(gossipInterface) && needsMainLink.getAsBoolean()
                        ? Set.of(LostSpeaker.MAIN_LINK)
                        : names)
                .toList();
        return lost.entrySet().stream()
                .filter(entry -> !segments.group().isLive(entry.getKey())
                        && !required.isEmpty()
                        && required.stream().allMatch(entry.getValue()::isProvenOnAny))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Returns the speakers that gossip considers dead, and whose frames arrive, with or without proofs. */
    public Set<String> audible(long now) {
        return lost.entrySet().stream()
                .filter(entry ->
                        entry.getValue().isAudible(now) && !segments.group().isLive(entry.getKey()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Compares a {@link #proven} speaker's view of the API with this one's. */
    public ApiView view(String node) {
        return Objects.requireNonNull(lost.get(node)).view();
    }

    /** Returns until when a takeover has to wait for a proof of one of the matching nodes; in the past if it need not. */
    public long pendingUntil(Predicate<String> nodes) {
        long opened = channels.values().stream()
                .mapToLong(channel -> channel.usableSince)
                .max()
                .orElse(LostSpeaker.LONG_AGO);
        long until = LostSpeaker.LONG_AGO;
        for (Map.Entry<String, LostSpeaker> entry : lost.entrySet()) {
            if (!channels.isEmpty()
                    && nodes.test(entry.getKey())
                    && segments.group().status(entry.getKey()) == Status.DEAD) {
                until = Math.max(until, Math.max(opened, entry.getValue().askedAt) + responseTimeout);
            }
        }
        return until;
    }

    /** Returns the node that has sent valid frames from the MAC address. */
    public Optional<String> sender(MacAddress mac) {
        return Optional.ofNullable(senders.get(mac));
    }

    /** Returns whether one of the matching nodes' speakers is lost, and sends frames but does not receive any. */
    public boolean isAnyDeaf(Predicate<String> nodes, long now) {
        return lost.entrySet().stream()
                .filter(entry -> nodes.test(entry.getKey()))
                .map(Map.Entry::getValue)
                .anyMatch(speaker -> speaker.isAudible(now) && !speaker.isProvenAnywhere());
    }

    /** Keeps the proofs valid for a moment, after this process was paused. */
    public void resumed(long now) {
        lost.values().forEach(speaker -> speaker.renew(now));
    }

    /** Returns whether the cluster network is split, as the frames of lost speakers show. */
    public Side side() {
        return side;
    }

    /** Returns what a {@link #proven} speaker has last reported about its side. */
    public Reach reach(String node) {
        return Objects.requireNonNull(lost.get(node)).reach;
    }

    /** Returns whether an audible speaker that gossip has lost reports that its side can serve the Service with this IP. */
    public boolean isServedByLostSpeaker(IpAddress ip, long now) {
        return audible(now).stream().anyMatch(node -> reach(node).serves(ip));
    }

    /** Returns whether gossip has lost the node's speaker, and nothing shows that only gossip is blocked. */
    public boolean isOutOfReach(String node) {
        LostSpeaker speaker = lost.get(node);
        if (speaker == null || segments.group().isLive(node)) {
            return false;
        }
        return !speaker.isProvenAnywhere() || isBeyondSplit(node);
    }

    /**
     * Returns whether a split separates this node from a {@link #proven} speaker; others may only have blocked gossip. A
     * group's report is enough, because a node that cannot send still hears the members respond to each other.
     */
    public boolean isBeyondSplit(String node) {
        return beyondSplit.contains(node) || reach(node).side() == Side.CUT_OFF_TOGETHER;
    }

    /**
     * Processes timeouts. Returns whether {@link #proven}, {@link #view}, {@link #reach}, {@link #side} or
     * {@link #isBeyondSplit} has changed since the last call, or a speaker is no longer {@link #audible}.
     *
     * @param isReady tests whether a Node is Ready
     */
    public boolean conclude(Predicate<String> isReady, long now) {
        overheard.values().removeIf(speaker -> !speaker.isAudible(now));
        boolean result = changed;
        changed = false;
        for (Map.Entry<String, LostSpeaker> entry : lost.entrySet()) {
            result |= entry.getValue().expire(now) && !segments.group().isLive(entry.getKey());
        }
        Set<String> separated = lost.keySet().stream()
                .filter(node -> Objects.requireNonNull(lost.get(node)).isBeyondSplit(now))
                .collect(Collectors.toSet());
        // This node has not been cut off alone if it is the other Nodes that have lost the API server.
        boolean isAlone = !segments.group().hasLive()
                && separated.stream().anyMatch(node -> view(node) != ApiView.OLDER || isReady.test(node));
        Side current = separated.isEmpty() ? Side.CONNECTED : isAlone ? Side.CUT_OFF_ALONE : Side.CUT_OFF_TOGETHER;
        result |= current != side || !separated.equals(beyondSplit);
        side = current;
        beyondSplit = separated;
        return result;
    }

    /** Returns whether a speaker that may have announced this node's IPs has reappeared since the last call. */
    public boolean takeReconnected() {
        boolean taken = reconnected;
        reconnected = false;
        return taken;
    }

    /**
     * Passes on the frames to send now. The revisions are as in {@link #received}.
     *
     * @param unserved see {@link Reach#unserved}
     */
    public void collect(
            FrameBudget budget, long revision, long readUpTo, Set<Integer> unserved, long now, Consumer<Outgoing> out) {
        channels.forEach((name, channel) -> {
            boolean isResponse = mayRespond(name, channel) && now - channel.requestedAt < REQUEST_VALIDITY;
            if (nextFrame(channel, now) <= now
                    && (isResponse && now - channel.respondedAt >= RESERVE_INTERVAL
                            ? budget.takeForResponse(name, now)
                            : budget.take(name, FrameBudget.Purpose.FAILOVER, now))) {
                ProofFrame content = new ProofFrame(
                        ProofFrame.sender(self),
                        channel.framesSent++ & 0xff,
                        isResponse,
                        addressee(now),
                        (int) revision,
                        (int) readUpTo);
                channel.sentAt = now;
                channel.respondedAt = isResponse ? now : channel.respondedAt;
                channel.owesResponse = false;
                out.accept(new Outgoing(name, content.sign(self, clock.millis(now), new Reach(side, unserved), key)));
            }
        });
    }

    /** A speaker may not have lost this one in turn, so it renews its proof only if it is addressed. */
    private int addressee(long now) {
        if (lost.values().stream().anyMatch(LostSpeaker::isProvenAnywhere)) {
            return ProofFrame.ALL;
        }
        return lost.isEmpty() ? ProofFrame.NO_REQUEST : now < urgentUntil ? urgentAddressee : ProofFrame.LOST;
    }

    private long nextFrame(Channel channel, long now) {
        if (channel.owesResponse) {
            return now;
        }
        if (lost.isEmpty()) {
            return Long.MAX_VALUE;
        }
        if (now < urgentUntil
                && lost.values().stream()
                        .anyMatch(speaker -> now - speaker.askedAt < responseTimeout && !speaker.isProvenAnywhere())) {
            return channel.sentAt + urgentInterval;
        }
        GroupSnapshot group = segments.group();
        // Only a suspect's successor asks it. Otherwise all speakers would send, and verify each other's frames.
        if (lost.entrySet().stream()
                .anyMatch(entry -> entry.getValue().isAudible(now)
                        && (entry.getValue().askedAt != LostSpeaker.LONG_AGO || !group.isLive(entry.getKey())))) {
            return channel.sentAt + INTERVAL;
        }
        boolean isSearching = lost.keySet().stream().anyMatch(node -> !group.isLive(node));
        return isSearching
                ? Math.max(channel.sentAt, channel.overheardAt)
                        + Math.max(MIN_SEARCH_INTERVAL, (group.peers().size() - lost.size()) * INTERVAL)
                : Long.MAX_VALUE;
    }

    /** Returns when this class has work next. Call it after {@link #collect}. */
    public long nextDue(long now) {
        long next =
                lost.values().stream().mapToLong(LostSpeaker::nextExpiry).min().orElse(Long.MAX_VALUE);
        next = Math.min(next, mainLink.nextDue(now));
        for (Channel channel : channels.values()) {
            long frame = nextFrame(channel, now);
            next = Math.min(next, frame > now ? frame : now + FrameBudget.RETRY_INTERVAL);
        }
        return next;
    }
}
