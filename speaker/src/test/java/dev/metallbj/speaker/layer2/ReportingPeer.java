package dev.metallbj.speaker.layer2;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.RuleNegotiation;
import dev.metallbj.speaker.layer2.sync.HoldingSync;
import dev.metallbj.speaker.membership.Gossip;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.GroupSnapshot.Phase;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.meta.Holding;
import dev.metallbj.speaker.membership.meta.HoldingReport;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A peer of a fixture's announcer that exchanges holdings with it. The test decides which IPs the peer holds. */
final class ReportingPeer {
    private final AnnouncerFixture bench;
    private final String name;
    private Optional<MemberMeta> meta;
    private final HoldingSync sync;

    /** Whether direct messages reach the peer. */
    boolean responds = true;

    /** Adds a live speaker with one interface whose MAC ends in its number: node-2 has 02:00:5e:10:02:02. */
    ReportingPeer(AnnouncerFixture bench, int number) {
        this(bench, number, new MemberMeta.Interface("eth0", FakeGossip.mac(number)));
    }

    ReportingPeer(AnnouncerFixture bench, int number, MemberMeta.Interface only) {
        this.bench = bench;
        this.name = "node-" + number;
        List<MemberMeta.Interface> interfaces = List.of(only);
        this.meta =
                Optional.of(new MemberMeta(RuleNegotiation.NEWEST, RuleNegotiation.NEWEST, false, interfaces, false));
        this.sync = new HoldingSync(name, number, Gossip.OFF, bench.now);
        sync.follow(new GroupSnapshot(Phase.JOINED, 0, Map.of("node-1", new Peer(Status.ALIVE, meta, 0, 0)), 0, 0));
        bench.gossip.onSend = bench.gossip.onSend.andThen((to, message) -> {
            if (responds && to.equals(name) && message instanceof HoldingReport report) {
                sync.received(report, bench.now);
                send();
            }
        });
        status(Status.ALIVE);
    }

    /** Sets the status that the fixture's gossip reports for the peer. */
    void status(Status status) {
        status(status, bench.now);
    }

    /** @param heardAt when gossip last heard from the peer */
    void status(Status status, long heardAt) {
        responds = status == Status.ALIVE;
        bench.gossip.peer(name, new Peer(status, meta, bench.now, heardAt));
    }

    /** Replaces the interfaces that the peer gossips. */
    void interfaces(List<MemberMeta.Interface> interfaces, boolean truncated) {
        meta = Optional.of(
                new MemberMeta(RuleNegotiation.NEWEST, RuleNegotiation.NEWEST, false, interfaces, truncated));
        status(Status.ALIVE);
    }

    /** Reports that the peer has been elected for the IP. */
    void announce(String ip) {
        Holding holding = new Holding(Holding.Standing.ELECTED, Holding.Tenure.INITIAL, 0, Optional.empty());
        sync.hold(IpAddress.parse(ip), Optional.of(holding));
        send();
    }

    /** Reports that the peer no longer replies for the IP. */
    void withdraw(String ip) {
        sync.hold(IpAddress.parse(ip), Optional.empty());
        send();
    }

    /** Returns whether the fixture's announcer has reported a holding of the IP to the peer. */
    boolean knowsHolderOf(String ip) {
        return !sync.holders(IpAddress.parse(ip)).isEmpty();
    }

    private void send() {
        sync.send(true, true, bench.now, (_, report) -> bench.inbox.received(report));
    }
}
