package dev.metallbj.lab.probe;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.network.AddressPlan;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.ArpView;
import java.util.Arrays;
import java.util.List;

/**
 * The kinds of frame with which a host can claim an IP, by ARP (RFC 826, RFC 5227) or NDP (RFC 4861). They are
 * broadcast or multicast, except for the unicast forms, which only their destination receives.
 */
public enum ClaimForm {
    /** An ARP request whose sender and target IP are the same. */
    GRATUITOUS_REQUEST(true),
    /** An ARP reply whose sender and target IP are the same. */
    GRATUITOUS_REPLY(true),
    /** A broadcast ARP reply with another target IP. */
    BROADCAST_REPLY(true),
    /** An ARP reply to one host. */
    UNICAST_REPLY(true),
    /** An ARP request for another IP, with the claimed IP as the sender. */
    REQUEST_FROM(true),
    /** Like {@link #REQUEST_FROM}, but unicast, as when a kernel probes a known neighbor. */
    UNICAST_REQUEST_FROM(true),
    /** An advertisement to all nodes, with the Override flag. */
    UNSOLICITED_OVERRIDE(false),
    /** An advertisement to all nodes without the Override flag, as proxies send it. */
    UNSOLICITED(false),
    /** An advertisement to one host, with the Solicited and Override flags. */
    SOLICITED(false);

    private final boolean arp;

    ClaimForm(boolean arp) {
        this.arp = arp;
    }

    /** Returns the forms for the IP's family. */
    public static List<ClaimForm> of(IpAddress ip) {
        return Arrays.stream(values()).filter(form -> form.arp == ip.isV4()).toList();
    }

    /**
     * Builds a frame in this form.
     *
     * @param claimant the MAC of the claiming host
     * @param ip the claimed IP, of this form's family
     * @param station the destination of the unicast forms
     */
    public byte[] frame(MacAddress claimant, IpAddress ip, MacAddress station) {
        IpAddress other = IpAddress.parse(arp ? AddressPlan.PROBE_SENDER : AddressPlan.PROBE_SENDER_V6);
        return switch (this) {
            case GRATUITOUS_REQUEST -> arp(MacAddress.BROADCAST, claimant, ArpView.REQUEST, ip, MacAddress.ZERO, ip);
            case GRATUITOUS_REPLY -> arp(MacAddress.BROADCAST, claimant, ArpView.REPLY, ip, claimant, ip);
            case BROADCAST_REPLY -> arp(MacAddress.BROADCAST, claimant, ArpView.REPLY, ip, MacAddress.BROADCAST, other);
            case UNICAST_REPLY -> arp(station, claimant, ArpView.REPLY, ip, station, other);
            case REQUEST_FROM -> arp(MacAddress.BROADCAST, claimant, ArpView.REQUEST, ip, MacAddress.ZERO, other);
            case UNICAST_REQUEST_FROM -> arp(station, claimant, ArpView.REQUEST, ip, MacAddress.ZERO, other);
            case UNSOLICITED_OVERRIDE ->
                Ndp.unsolicitedAdvertisement(claimant, ip, true).encode();
            case UNSOLICITED ->
                Ndp.unsolicitedAdvertisement(claimant, ip, false).encode();
            case SOLICITED ->
                Ndp.solicitedAdvertisement(claimant, ip, station, other).encode();
        };
    }

    private static byte[] arp(
            MacAddress to, MacAddress from, int operation, IpAddress sender, MacAddress targetMac, IpAddress target) {
        return new ArpPacket(to, from, operation, from, sender, targetMac, target).encode();
    }
}
