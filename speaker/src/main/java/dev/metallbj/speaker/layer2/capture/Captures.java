package dev.metallbj.speaker.layer2.capture;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpFamily;
import dev.metallbj.speaker.layer2.send.OpenLinks;
import dev.metallbj.speaker.layer2.table.Announcement;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.Links;
import java.util.List;

/**
 * This node's open captures. Each interface has one for ARP, and one for NDP while there are IPv6 addresses to watch.
 * Owned by the announcer's loop thread.
 */
public final class Captures implements OpenLinks {
    private static final String LIBRARY_PATH_PROPERTY = "jna.platform.library.path";

    private final ProtocolCaptures arp;
    private final ProtocolCaptures ndp;
    private final SolicitedNodeGroups groups = new SolicitedNodeGroups();
    private boolean watchesIpv6;
    private long lastFollow;

    public Captures(CaptureDependencies dependencies) {
        setLibraryPath();
        MissingCapabilityLogger capability = new MissingCapabilityLogger();
        arp = new ProtocolCaptures(Protocol.ARP, dependencies, capability);
        ndp = new ProtocolCaptures(Protocol.NDP, dependencies, capability);
    }

    /** Changes the kernel filters only when the set of blocks does. */
    @Override
    public void watch(List<Cidr> blocks) {
        arp.watch(of(IpFamily.IPV4, blocks));
        List<Cidr> ipv6 = of(IpFamily.IPV6, blocks);
        watchesIpv6 = !ipv6.isEmpty();
        ndp.watch(ipv6);
    }

    @Override
    public long follow(Links links, long now) {
        lastFollow = now;
        long arpNext = arp.follow(links.usable(IpFamily.IPV4), now);
        long ndpNext = ndp.follow(watchesIpv6 ? links.usable(IpFamily.IPV6) : List.of(), now);
        return Math.min(Math.min(arpNext, ndpNext), groups.follow(ndp.captures(), now));
    }

    @Override
    public void joinGroups(List<Announcement> announced) {
        groups.announce(announced, lastFollow);
    }

    @Override
    public List<Link> open(IpFamily family) {
        return switch (family) {
            case IPV4 -> arp.open();
            case IPV6 -> ndp.open();
        };
    }

    @Override
    public boolean send(int interfaceIndex, byte[] frame, int length) {
        return switch (Protocol.of(frame)) {
            case ARP -> arp.send(interfaceIndex, frame, length);
            case NDP -> ndp.send(interfaceIndex, frame, length);
        };
    }

    @Override
    public boolean hasReceivedRequest(int interfaceIndex) {
        return arp.hasReceivedRequest(interfaceIndex) || ndp.hasReceivedRequest(interfaceIndex);
    }

    @Override
    public void close() {
        arp.close();
        ndp.close();
        groups.close();
    }

    private static List<Cidr> of(IpFamily family, List<Cidr> blocks) {
        return blocks.stream().filter(block -> block.base().family() == family).toList();
    }

    /**
     * Tells JNA where to search for libpcap, unless the path is already set. By default JNA runs ldconfig, which costs
     * a process at each start and a thread that lingers for a minute.
     */
    private static void setLibraryPath() {
        String architecture = System.getProperty("os.arch", "");
        String multiarch = switch (architecture) {
            case "amd64" -> "x86_64-linux-gnu";
            case "arm" -> "arm-linux-gnueabihf";
            default -> architecture + "-linux-gnu";
        };
        String directories = "/usr/lib/" + multiarch + ":/lib/" + multiarch + ":/usr/lib64:/lib64:/usr/lib:/lib";
        System.getProperties().putIfAbsent(LIBRARY_PATH_PROPERTY, directories);
    }
}
