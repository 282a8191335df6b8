package dev.metallbj.speaker.layer2.packet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.packet.AnnouncedAddresses.Presence;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Frames that say another station's hardware address, as a proxy's do (behaviour 6.9). */
class InAnotherNameTest {
    private static final MacAddress OWN = MacAddress.parse("02:00:5e:00:53:01");
    private static final MacAddress OWNER = MacAddress.parse("02:00:5e:00:53:02");
    private static final MacAddress CLIENT = MacAddress.parse("02:00:5e:00:53:07");
    private static final IpAddress IP = IpAddress.parse("198.51.100.10");
    private static final IpAddress CLIENT_IP = IpAddress.parse("198.51.100.99");

    /** Everything is announced, in the owner's name. */
    private static final AnnouncedAddresses IN_ITS_NAME = new AnnouncedAddresses() {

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

    private static byte[] frame(MacAddress to, MacAddress from, MacAddress said, int operation, IpAddress target) {
        return new ArpPacket(to, from, operation, said, operation == ArpView.REQUEST ? CLIENT_IP : IP, said, target)
                .encode();
    }

    @Test
    void theAnswerNamesTheOwnerAndComesFromTheStandIn() {
        byte[] reply = new byte[EthernetFrame.MIN_LENGTH];
        byte[] question = frame(MacAddress.BROADCAST, CLIENT, CLIENT, ArpView.REQUEST, IP);
        assertEquals(
                Verdict.ANSWER, new ArpResponder("eth0", OWN).respond(question, question.length, IN_ITS_NAME, reply));
        assertEquals(
                new ArpPacket.Decoded.Valid(new ArpPacket(CLIENT, OWN, ArpView.REPLY, OWNER, IP, CLIENT, CLIENT_IP)),
                ArpPacket.decode(reply, reply.length));
    }

    @Test
    void theOwnerHearsWhoSpeaksInItsName() {
        byte[] claim = frame(MacAddress.BROADCAST, OWN, OWNER, ArpView.REPLY, IP);
        assertTrue(new ArpResponder("eth0", OWNER).isForeignClaim(claim, claim.length, IN_ITS_NAME));
        Claim read = Claim.read(claim, claim.length, "eth0").orElseThrow();
        assertEquals(new Claim(IP, OWNER, OWN, Claim.Form.GRATUITOUS_REPLY, "eth0"), read);
        assertTrue(read.isInAnotherName());
        assertEquals(OWN, read.station());
    }

    @Test
    void whatGoesToOneStationOnlyIsATest() {
        byte[] test = frame(CLIENT, OWN, OWNER, ArpView.REPLY, IP);
        assertTrue(new ArpResponder("eth0", CLIENT).isForeignClaim(test, test.length, Announced.NOTHING));
        assertEquals(
                Optional.of(new Claim(IP, OWNER, OWN, Claim.Form.PASSAGE_TEST, "eth0")),
                Claim.read(test, test.length, "eth0"));
    }
}
