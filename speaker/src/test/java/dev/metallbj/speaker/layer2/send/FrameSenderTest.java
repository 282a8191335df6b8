package dev.metallbj.speaker.layer2.send;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.AnnouncerFixture;
import dev.metallbj.speaker.layer2.packet.ArpPacket;
import dev.metallbj.speaker.layer2.packet.ArpView;
import dev.metallbj.speaker.layer2.packet.NdpPacket;
import dev.metallbj.speaker.layer2.probe.FrameBudget.Purpose;
import dev.metallbj.speaker.layer2.probe.ProbeRequest;
import dev.metallbj.speaker.layer2.probe.Target;
import dev.metallbj.speaker.layer2.table.Announcement;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.Links;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks the probe frames. The tests of the announcer cover claims. */
class FrameSenderTest implements OpenLinks {
    private static final Link ETH0 = AnnouncerFixture.dualStack(2, "eth0", "02:00:5e:10:00:02");
    private static final Link ETH1 = AnnouncerFixture.link(3, "eth1", "02:00:5e:10:00:03");
    private static final MacAddress OTHER = MacAddress.parse("02:00:5e:10:00:07");
    private static final IpAddress V4 = IpAddress.parse("198.51.100.1");
    private static final IpAddress OWN = IpAddress.parse("198.51.100.2");
    private static final IpAddress V6 = IpAddress.parse("2001:db8::ab:cd01");
    private static final IpAddress UNSPECIFIED = IpAddress.parse("0.0.0.0");

    private record Sent(int interfaceIndex, Object packet) {}

    private final List<Sent> sent = new ArrayList<>();
    private final FrameSender sender = new FrameSender(this);

    @Test
    void aUnicastRequestGoesFromTheOwnAddressToOneMacAddress() {
        unicast(new Target(V4, "eth0"));
        unicast(new Target(V4, "eth1"));
        assertEquals(List.of(new Sent(2, arp(ETH0, OWN, OTHER)), new Sent(3, arp(ETH1, OWN, OTHER))), sent);
        sent.clear();
        unicast(new Target(V6, "eth0"));
        unicast(new Target(V6, "eth1"));
        NdpPacket solicitation = new NdpPacket(
                OTHER,
                ETH0.mac(),
                IpAddress.parse("fe80::2"),
                V6,
                new NdpPacket.Message.Solicitation(),
                V6,
                Optional.of(ETH0.mac()),
                Optional.empty());
        assertEquals(List.of(new Sent(2, solicitation)), sent, "eth1 has no link-local address");
        sent.clear();
        unicast(new Target(V6, "eth1"));
        assertEquals(List.of(), sent);
    }

    @Test
    void aBroadcastProbeHasTheUnspecifiedSenderAddress() {
        probeForConflicts(new Target(V4, "eth1"));
        assertEquals(List.of(new Sent(3, arp(ETH1, UNSPECIFIED, MacAddress.BROADCAST))), sent);
        sent.clear();
        probeForConflicts(new Target(V6, "eth1"));
        assertEquals(List.of(), sent);
        probeForConflicts(new Target(V6, "eth0"));
        NdpPacket detection = new NdpPacket(
                MacAddress.parse("33:33:ff:ab:cd:01"),
                ETH0.mac(),
                IpAddress.parse("::"),
                IpAddress.parse("ff02::1:ffab:cd01"),
                new NdpPacket.Message.Solicitation(),
                V6,
                Optional.empty(),
                Optional.empty());
        assertEquals(List.of(new Sent(2, detection)), sent);
    }

    private void unicast(Target target) {
        sender.sendProbe(new ProbeRequest(target, false, Optional.of(OTHER), Purpose.FAILOVER), () -> Optional.of(OWN));
    }

    private void probeForConflicts(Target target) {
        sender.sendProbe(new ProbeRequest(target, true, Optional.empty(), Purpose.BACKGROUND), () -> Optional.of(OWN));
    }

    private static ArpPacket arp(Link from, IpAddress senderIp, MacAddress to) {
        return new ArpPacket(to, from.mac(), ArpView.REQUEST, from.mac(), senderIp, MacAddress.ZERO, V4);
    }

    @Override
    public boolean send(int interfaceIndex, byte[] frame, int length) {
        byte[] onTheWire = Arrays.copyOf(frame, length);
        if (ArpPacket.decode(onTheWire, length) instanceof ArpPacket.Decoded.Valid(ArpPacket packet)) {
            sent.add(new Sent(interfaceIndex, packet));
        } else if (NdpPacket.decode(onTheWire, length) instanceof NdpPacket.Decoded.Valid(NdpPacket packet)) {
            sent.add(new Sent(interfaceIndex, packet));
        } else {
            throw new AssertionError("neither an ARP nor an NDP frame");
        }
        return true;
    }

    @Override
    public List<Link> open(IpFamily family) {
        return new Links(List.of(ETH0, ETH1), Map.of()).usable(family);
    }

    @Override
    public long follow(Links links, long now) {
        return NEVER;
    }

    @Override
    public void watch(List<Cidr> blocks) {}

    @Override
    public void joinGroups(List<Announcement> announced) {}

    @Override
    public void close() {}
}
