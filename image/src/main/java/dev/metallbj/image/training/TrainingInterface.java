package dev.metallbj.image.training;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.send.OpenLinks;
import dev.metallbj.speaker.layer2.table.Announcement;
import dev.metallbj.speaker.netlink.Carrier;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.Links;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * An interface that exists only in memory and discards its frames. The image's training run has no privileges, and uses
 * it to run a real failover, so that the AOT cache has that code (ADR 16). Used on the announcer's loop thread.
 */
final class TrainingInterface implements OpenLinks {
    private static final String NAME = "training";
    private static final int IFF_UP_BROADCAST = 0x3;

    /** The subnet of the pool in image/training/objects.yaml. */
    private static final Cidr SUBNET = new Cidr(IpAddress.parse("192.0.2.0"), 24);

    private final Links links;
    private final OpenLinks captures;

    /** @param captures gets no interface, but runs too, so that its code is cached */
    TrainingInterface(IpAddress gossipAddress, OpenLinks captures) {
        int host = gossipAddress.v4Bits() & 0xff;
        MacAddress mac = new MacAddress(0x0200_0000_0000L + host);
        Link link = new Link(1, NAME, mac, IFF_UP_BROADCAST, true, false, true, Optional.empty(), Set.of(SUBNET));
        IpAddress address = IpAddress.ofV4(SUBNET.base().v4Bits() + 200 + host);
        this.links = new Links(List.of(link), Map.of(gossipAddress, NAME, address, NAME));
        this.captures = captures;
    }

    Links links() {
        return links;
    }

    Optional<Carrier> carrier() {
        return Optional.of(new Carrier(NAME, true, 0));
    }

    @Override
    public long follow(Links ignored, long now) {
        return captures.follow(Links.NONE, now);
    }

    @Override
    public void watch(List<Cidr> blocks) {
        captures.watch(blocks);
    }

    @Override
    public void joinGroups(List<Announcement> announced) {
        captures.joinGroups(announced);
    }

    @Override
    public List<Link> open(IpFamily family) {
        return links.usable(family);
    }

    @Override
    public boolean send(int interfaceIndex, byte[] frame, int length) {
        return true;
    }

    @Override
    public void close() {
        captures.close();
    }
}
