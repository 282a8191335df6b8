package dev.metallbj.speaker.layer2.packet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.AnnouncedAddresses.Presence;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks proxy ARP frames, which carry another host's MAC address (behaviour 6.9). */
class ProxyArpTest {
    private static final MacAddress OWN = MacAddress.parse("02:00:5e:00:53:01");
    private static final MacAddress OWNER = MacAddress.parse("02:00:5e:00:53:02");
    private static final MacAddress CLIENT = MacAddress.parse("02:00:5e:00:53:07");
    private static final IpAddress IP = IpAddress.parse("198.51.100.10");
    private static final IpAddress CLIENT_IP = IpAddress.parse("198.51.100.99");

    /** Announces every IP with the owner's MAC address. */
    private static final AnnouncedAddresses PROXIED = new AnnouncedAddresses() {

        @Override
        public Presence presence(long high, long low, String interfaceName) {
            return Presence.HERE;
        }

        @Override
        public long mac(long high, long low, String interfaceName, long own) {
            return OWNER.bits();
        }

        @Override
        public boolean watches(long high, long low) {
            return true;
        }
    };

    private static byte[] frame(
            MacAddress to, MacAddress from, MacAddress linkLayerAddress, int operation, IpAddress target) {
        return new ArpPacket(
                        to,
                        from,
                        operation,
                        linkLayerAddress,
                        operation == ArpView.REQUEST ? CLIENT_IP : IP,
                        linkLayerAddress,
                        target)
                .encode();
    }

    @Test
    void theReplyNamesTheOwnerAndComesFromTheStandIn() {
        byte[] reply = new byte[EthernetFrame.MIN_LENGTH];
        byte[] request = frame(MacAddress.BROADCAST, CLIENT, CLIENT, ArpView.REQUEST, IP);
        assertEquals(
                FrameVerdict.REPLY, new ArpResponder("eth0", OWN).respond(request, request.length, PROXIED, reply));
        assertEquals(
                new ArpPacket.Decoded.Valid(new ArpPacket(CLIENT, OWN, ArpView.REPLY, OWNER, IP, CLIENT, CLIENT_IP)),
                ArpPacket.decode(reply, reply.length));
    }

    @Test
    void theOwnerSeesAProxiedFrameAsAClaim() {
        byte[] claim = frame(MacAddress.BROADCAST, OWN, OWNER, ArpView.REPLY, IP);
        assertTrue(new ArpResponder("eth0", OWNER).isForeignClaim(claim, claim.length, PROXIED));
        Claim read = Claim.read(claim, claim.length, "eth0").orElseThrow();
        assertEquals(new Claim(IP, OWNER, OWN, Claim.Form.GRATUITOUS_REPLY, "eth0"), read);
        assertTrue(read.isProxied());
        assertEquals(OWN, read.source());
    }

    @Test
    void aUnicastProxiedClaimIsASpoofCheck() {
        byte[] test = frame(CLIENT, OWN, OWNER, ArpView.REPLY, IP);
        assertTrue(new ArpResponder("eth0", CLIENT).isForeignClaim(test, test.length, FakeAnnouncedAddresses.NOTHING));
        assertEquals(
                Optional.of(new Claim(IP, OWNER, OWN, Claim.Form.PASSAGE_TEST, "eth0")),
                Claim.read(test, test.length, "eth0"));
    }
}
