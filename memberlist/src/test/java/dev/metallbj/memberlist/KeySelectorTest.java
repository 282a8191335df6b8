package dev.metallbj.memberlist;

import static dev.metallbj.memberlist.wire.KeyChoice.ALTERNATE;
import static dev.metallbj.memberlist.wire.KeyChoice.PRIMARY;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetAddress;
import org.junit.jupiter.api.Test;

/** Tests which key each peer gets. */
final class KeySelectorTest {
    private static final InetAddress PEER = InetAddress.ofLiteral("192.0.2.1");
    private static final InetAddress OTHER = InetAddress.ofLiteral("192.0.2.2");

    private final KeySelector keys = new KeySelector();

    @Test
    void aPeerGetsTheKeyOfItsLastMessage() {
        keys.recordMessage(PEER, ALTERNATE);
        assertEquals(ALTERNATE, keys.select(PEER));
        keys.recordMessage(PEER, PRIMARY);
        assertEquals(PRIMARY, keys.select(PEER));
    }

    @Test
    void aMemberGetsThePrimaryKeyWhileItRunsThisImplementation() {
        keys.recordLive(PEER, true);
        keys.recordMessage(PEER, ALTERNATE);
        assertEquals(PRIMARY, keys.select(PEER));
        keys.recordLive(PEER, false);
        assertEquals(ALTERNATE, keys.select(PEER));
    }

    @Test
    void aMemberThatHasSentNothingGetsTheAlternateKeyIfAnotherPeerUsesIt() {
        keys.recordLive(PEER, false);
        assertEquals(PRIMARY, keys.select(PEER));
        keys.recordMessage(OTHER, ALTERNATE);
        assertEquals(ALTERNATE, keys.select(PEER));
        keys.recordMessage(PEER, PRIMARY);
        assertEquals(PRIMARY, keys.select(PEER));
    }

    @Test
    void theAddressOfAFormerMemberGetsThePrimaryKey() {
        keys.recordMessage(OTHER, ALTERNATE);
        keys.recordLive(PEER, false);
        keys.recordMessage(PEER, ALTERNATE);
        keys.recordGone(PEER);
        assertEquals(PRIMARY, keys.select(PEER));
    }

    @Test
    void theSenderWithTheOldestMessageIsForgottenAtTheLimit() {
        keys.recordMessage(PEER, ALTERNATE);
        keys.recordMessage(OTHER, ALTERNATE);
        keys.recordMessage(PEER, ALTERNATE);
        for (int i = 1; i < KeySelector.MAX_SENDERS; i++) {
            keys.recordMessage(InetAddress.ofLiteral("2001:db8::" + Integer.toHexString(i)), ALTERNATE);
        }
        assertEquals(ALTERNATE, keys.select(PEER));
        assertEquals(PRIMARY, keys.select(OTHER));
    }
}
