package dev.metallbj.lab.simulation.cluster;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.IpRange;
import dev.metallbj.lab.simulation.network.Frame;
import dev.metallbj.lab.simulation.network.Port;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.capture.CaptureDependencies;
import dev.metallbj.speaker.layer2.capture.FrameHandler;
import dev.metallbj.speaker.layer2.packet.ArpResponder;
import dev.metallbj.speaker.layer2.packet.EthernetFrame;
import dev.metallbj.speaker.layer2.packet.NdpResponder;
import dev.metallbj.speaker.layer2.packet.Responder;
import dev.metallbj.speaker.layer2.send.OpenLinks;
import dev.metallbj.speaker.layer2.table.Announcement;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.Links;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Replaces libpcap: it applies the kernel filters of {@code KernelFilter}, and passes frames to the
 * production {@link FrameHandler}.
 */
final class CapturePath implements OpenLinks {
    private record Capture(Link link, FrameHandler answerer) {}

    private final NodeLinks node;
    private final CaptureDependencies wiring;
    private final Map<IpFamily, SortedMap<Integer, Capture>> captures = new EnumMap<>(IpFamily.class);
    private final Map<MacAddress, List<Announcement>> groups = new HashMap<>();

    private List<IpRange> watched = List.of();

    CapturePath(NodeLinks node, CaptureDependencies wiring) {
        this.node = node;
        this.wiring = wiring;
    }

    private SortedMap<Integer, Capture> captures(IpFamily family) {
        return captures.computeIfAbsent(family, _ -> new TreeMap<>());
    }

    @Override
    public long follow(Links links, long now) {
        for (IpFamily family : IpFamily.values()) {
            List<Link> wanted = family == IpFamily.IPV4 || watchesAny(family) ? links.usable(family) : List.of();
            captures(family).values().removeIf(capture -> !wanted.contains(capture.link));
            wanted.forEach(link -> captures(family).computeIfAbsent(link.index(), _ -> capture(link, family)));
        }
        return NEVER;
    }

    private Capture capture(Link link, IpFamily family) {
        Responder responder = family == IpFamily.IPV4
                ? new ArpResponder(link.name(), link.mac())
                : new NdpResponder(link.name(), link.mac(), link.linkLocal().orElseThrow());
        return new Capture(
                link, new FrameHandler(responder, wiring, (frame, length) -> send(link.index(), frame, length)));
    }

    @Override
    public void watch(List<Cidr> blocks) {
        watched = blocks.stream().map(Cidr::range).toList();
    }

    @Override
    public void joinGroups(List<Announcement> announced) {
        groups.clear();
        for (Announcement one : announced) {
            if (!one.ip().isV4()) {
                groups.computeIfAbsent(Frame.solicitedNodeMac(one.ip()), _ -> new ArrayList<>())
                        .add(one);
            }
        }
    }

    boolean hasJoined(Port port, MacAddress group) {
        return groups.getOrDefault(group, List.of()).stream()
                .anyMatch(one -> one.interfaces().contains(port.name()));
    }

    @Override
    public List<Link> open(IpFamily family) {
        List<Link> links = new ArrayList<>(2);
        captures(family).values().forEach(capture -> links.add(capture.link));
        return links;
    }

    boolean isOpen(Port port, IpFamily family) {
        return captures(family).containsKey(node.index(port));
    }

    @Override
    public boolean send(int interfaceIndex, byte[] frame, int length) {
        Port port = node.port(interfaceIndex);
        boolean isOpen =
                isOpen(port, EthernetFrame.etherType(frame) == EthernetFrame.TYPE_ARP ? IpFamily.IPV4 : IpFamily.IPV6);
        if (isOpen) {
            port.send(Arrays.copyOf(frame, length), Frame.Origin.SPEAKER);
        }
        return isOpen;
    }

    @Override
    public void close() {
        captures.clear();
        groups.clear();
    }

    /** Whether the kernel copies this frame to the speaker. */
    boolean accepts(Port port, Frame frame) {
        IpAddress target = frame.target();
        if (!isOpen(port, target.family()) || !watchesAny(target.family())) {
            return false;
        }
        if (!target.isV4()) {
            return frame.kind() != Frame.Kind.REQUEST || watches(target);
        }
        return frame.kind() == Frame.Kind.REPLY
                || watches(target)
                || frame.senderIp().filter(this::watches).isPresent();
    }

    /** Handles a frame in the capture thread. */
    void deliver(Port port, Frame frame, long capturedMillis) {
        Capture capture = captures(frame.target().family()).get(node.index(port));
        if (capture != null) {
            capture.answerer.accept(frame.bytes().clone(), () -> capturedMillis);
        }
    }

    private boolean watchesAny(IpFamily family) {
        for (IpRange range : watched) {
            if (range.family() == family) {
                return true;
            }
        }
        return false;
    }

    private boolean watches(IpAddress ip) {
        for (IpRange range : watched) {
            if (range.contains(ip)) {
                return true;
            }
        }
        return false;
    }
}
