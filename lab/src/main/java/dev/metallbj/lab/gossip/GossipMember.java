package dev.metallbj.lab.gossip;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.election.RuleNegotiation;
import dev.metallbj.lab.component.MetricsScrape;
import dev.metallbj.memberlist.AgentSettings;
import dev.metallbj.memberlist.state.Parameters;
import dev.metallbj.memberlist.wire.Encryption;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.SpeakerPod;
import dev.metallbj.speaker.membership.agent.GossipCallbacks;
import dev.metallbj.speaker.membership.agent.GossipProblem;
import dev.metallbj.speaker.membership.agent.MemberlistGossip;
import dev.metallbj.speaker.membership.agent.MemberlistMetrics;
import dev.metallbj.speaker.membership.config.GossipSettings;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** Runs a speaker's gossip in this JVM, with real sockets on a local address. Thread-safe. */
public final class GossipMember implements AutoCloseable {
    /** The gossip port, for UDP and TCP. */
    public static final int PORT = 7946;

    private final String node;
    private final IpAddress address;
    private final Metrics metrics = new Metrics();
    private final List<GossipProblem> problems = new CopyOnWriteArrayList<>();
    private final MemberlistGossip gossip;

    /**
     * Opens the port and joins the group.
     *
     * @param peers supplies the existing speaker Pods; called once
     */
    public GossipMember(String node, IpAddress address, Encryption encryption, Supplier<Collection<SpeakerPod>> peers) {
        this(node, address, encryption, meta(), peers);
    }

    /** Like {@link #GossipMember(String, IpAddress, Encryption, Supplier)}, with the metadata to advertise. */
    public GossipMember(
            String node,
            IpAddress address,
            Encryption encryption,
            MemberMeta meta,
            Supplier<Collection<SpeakerPod>> peers) {
        this.node = node;
        this.address = address;
        GossipSettings settings = new GossipSettings(
                "fast",
                Parameters.FAST,
                encryption,
                true,
                AgentSettings.HANDOFF_QUEUE_DEPTH,
                AgentSettings.QUEUE_CHECK_INTERVAL);
        GossipCallbacks ports = new GossipCallbacks(
                peers, () -> {}, () -> {}, new MemberlistMetrics(metrics), (problem, message) -> problems.add(problem));
        this.gossip = new MemberlistGossip(node, address, PORT, settings, ports);
        gossip.setMetadata(meta);
        gossip.start();
        gossip.podsChanged();
        gossip.open();
    }

    /** Returns metadata of a typical size. */
    private static MemberMeta meta() {
        List<MemberMeta.Interface> interfaces = List.of(
                link("eth0", "02:00:00:00:00:01", "198.51.100.0"),
                link("eth1", "02:00:00:00:00:02", "203.0.113.0"),
                link("br-lan", "02:00:00:00:00:03", "192.0.2.0"));
        return new MemberMeta(RuleNegotiation.NEWEST, RuleNegotiation.NEWEST, false, interfaces, false);
    }

    private static MemberMeta.Interface link(String name, String mac, String network) {
        return new MemberMeta.Interface(
                name,
                MacAddress.parse(mac),
                Optional.of(new MemberMeta.Reach(
                        Set.of(IpFamily.values()),
                        List.of(
                                NetworkDigest.containing(IpAddress.parse(network), 24),
                                NetworkDigest.containing(IpAddress.parse("2001:db8:51::"), 64)))),
                Optional.empty(),
                false);
    }

    /** Returns the address that the member listens on. */
    public IpAddress address() {
        return address;
    }

    /** Returns the speaker Pod that represents this member. */
    public SpeakerPod pod() {
        return new SpeakerPod(node, List.of(address), "");
    }

    /** Returns the member's current view of the group. */
    public GroupSnapshot group() {
        return gossip.group();
    }

    /** Returns whether this member sees another node in the given state. */
    public boolean sees(String other, Status status) {
        Peer peer = group().peers().get(other);
        return peer != null && peer.status() == status;
    }

    /** Returns the problems that the member has reported. */
    public List<GossipProblem> problems() {
        return List.copyOf(problems);
    }

    /**
     * Returns the value of a series, or 0 if it does not exist.
     *
     * @param series the name without {@code metallb_memberlist_}, with labels as in a scrape
     */
    public double metric(String series) {
        return scrape().value("metallb_memberlist_" + series).orElse(0);
    }

    private MetricsScrape scrape() {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try {
            metrics.writeTo(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new MetricsScrape(text.toString(StandardCharsets.UTF_8), Metrics.CONTENT_TYPE);
    }

    /** Leaves the group and closes the port. Returns whether the leave completed within two seconds. */
    public boolean leave() throws InterruptedException {
        gossip.leave();
        boolean completed = gossip.awaitLeft(2_000);
        close();
        return completed;
    }

    /** Closes the port without a leave message, like a killed process. */
    @Override
    public void close() {
        gossip.close();
    }

    @Override
    public String toString() {
        return node + " " + address + " " + group() + " " + problems;
    }
}
