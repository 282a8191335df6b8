package dev.metallbj.speaker.layer2.send;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.ArpView;
import dev.metallbj.speaker.layer2.packet.ArpWriter;
import dev.metallbj.speaker.layer2.packet.EthernetFrame;
import dev.metallbj.speaker.layer2.packet.LivenessProbe;
import dev.metallbj.speaker.layer2.packet.NdpWriter;
import dev.metallbj.speaker.layer2.probe.ProbeRequest;
import dev.metallbj.speaker.layer2.probe.ProofTracker;
import dev.metallbj.speaker.layer2.probe.Target;
import dev.metallbj.speaker.layer2.standin.SpoofCheckFrame;
import dev.metallbj.speaker.netlink.Link;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Writes claims and probes, and sends each one immediately. Nothing is sent unless the target's interface is open for
 * the family of its IP. Owned by the announcer's loop thread.
 */
public final class FrameSender {
    private final OpenLinks links;
    private final byte[] arp = new byte[EthernetFrame.MIN_LENGTH];
    private final byte[] ndp = new byte[NdpWriter.LENGTH];

    public FrameSender(OpenLinks links) {
        this.links = links;
    }

    /**
     * Sends an ARP request or neighbor solicitation.
     *
     * @param ownAddress returns the interface's IPv4 address; IPv6 uses the link-local one
     */
    void sendProbe(ProbeRequest request, Supplier<Optional<IpAddress>> ownAddress) {
        IpAddress ip = request.target().ip();
        link(request.target()).ifPresent(link -> {
            long own = link.mac().bits();
            if (ip.isV4()) {
                int source = request.isAddressProbe()
                        ? 0
                        : ownAddress.get().map(IpAddress::v4Bits).orElse(0);
                ArpWriter.write(
                        arp,
                        request.to().orElse(MacAddress.BROADCAST).bits(),
                        own,
                        ArpView.REQUEST,
                        source,
                        0,
                        ip.v4Bits());
                send(link, arp);
            } else if (request.isAddressProbe()) {
                NdpWriter.duplicateAddressDetection(ndp, own, ip.high(), ip.low());
                links.send(link.index(), ndp, NdpWriter.SHORT_LENGTH);
            } else {
                IpAddress source = link.linkLocal().orElseThrow();
                request.to()
                        .ifPresentOrElse(
                                mac -> NdpWriter.unicastSolicitation(
                                        ndp, mac.bits(), own, source.high(), source.low(), ip.high(), ip.low()),
                                () -> NdpWriter.multicastSolicitation(
                                        ndp, own, source.high(), source.low(), ip.high(), ip.low()));
                send(link, ndp);
            }
        });
    }

    /** Broadcasts a proof frame from the interface's IPv4 address, or from 0.0.0.0 if it has none. */
    void sendProof(ProofTracker.Outgoing proof, Optional<IpAddress> ownAddress) {
        link(new Target(LivenessProbe.TARGET, proof.interfaceName()))
                .ifPresent(link -> send(
                        link,
                        proof.signed()
                                .toBytes(
                                        link.mac(),
                                        ownAddress.map(IpAddress::v4Bits).orElse(0))));
    }

    /** Sends a claim on behalf of another node to one speaker only. */
    void sendSpoofCheck(SpoofCheckFrame check) {
        link(new Target(check.ip(), check.interfaceName())).ifPresent(link -> {
            byte[] frame = writeClaim(link, check.ip(), check.mac().bits(), false);
            EthernetFrame.writeDestination(frame, check.witness().bits());
            send(link, frame);
        });
    }

    /**
     * Broadcasts a claim. Returns whether the kernel accepted it.
     *
     * @param asRequest whether a gratuitous ARP has the form of a request
     */
    boolean broadcastClaim(Link link, IpAddress ip, boolean asRequest) {
        return send(link, writeClaim(link, ip, link.mac().bits(), asRequest));
    }

    private byte[] writeClaim(Link link, IpAddress ip, long mac, boolean asRequest) {
        if (!ip.isV4()) {
            IpAddress source = link.linkLocal().orElseThrow();
            NdpWriter.unsolicitedAdvertisement(ndp, mac, source.high(), source.low(), ip.high(), ip.low());
            return ndp;
        }
        if (asRequest) {
            ArpWriter.gratuitousRequest(arp, mac, ip.v4Bits());
        } else {
            ArpWriter.gratuitousReply(arp, mac, ip.v4Bits());
        }
        return arp;
    }

    private Optional<Link> link(Target target) {
        return links.open(target.ip().family()).stream()
                .filter(link -> link.name().equals(target.interfaceName()))
                .findFirst();
    }

    private boolean send(Link link, byte[] frame) {
        EthernetFrame.writeSource(frame, link.mac().bits());
        return links.send(link.index(), frame, frame.length);
    }
}
