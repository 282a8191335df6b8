package dev.metallbj.memberlist;

import dev.metallbj.memberlist.wire.KeyChoice;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/**
 * Selects the primary or the alternate key for each peer. Peers are identified by address, because an inbound stream
 * has a random port. Used by the gossip thread.
 */
final class KeySelector {
    /** A captured packet can be replayed from any address, so the number of remembered senders needs a limit. */
    static final int MAX_SENDERS = 8192;

    /** The key of each sender's last message, oldest message first. */
    private final SequencedMap<InetAddress, KeyChoice> lastUsed = new LinkedHashMap<>();

    /** Whether each live member runs this implementation. */
    private final Map<InetAddress, Boolean> liveMembers = new HashMap<>();

    /** Returns the key for a packet or a request to this address. */
    KeyChoice select(InetAddress peer) {
        Boolean isOurs = liveMembers.get(peer);
        if (isOurs != null && isOurs) {
            // Two members that have both keys would otherwise keep answering each other with the alternate.
            return KeyChoice.PRIMARY;
        }
        KeyChoice used = lastUsed.get(peer);
        if (used != null) {
            return used;
        }
        // Members with one key can only have formed a group if it is the same one.
        boolean isOtherImplementation = isOurs != null;
        return isOtherImplementation && lastUsed.containsValue(KeyChoice.ALTERNATE)
                ? KeyChoice.ALTERNATE
                : KeyChoice.PRIMARY;
    }

    /** Records the key that authenticated a message. */
    void recordMessage(InetAddress sender, KeyChoice key) {
        lastUsed.putLast(sender, key);
        if (lastUsed.size() > MAX_SENDERS) {
            lastUsed.pollFirstEntry();
        }
    }

    /** Records that a member has joined, or has new metadata. */
    void recordLive(InetAddress member, boolean isOurs) {
        liveMembers.put(member, isOurs);
    }

    /** Forgets a member that has died or left, because the next process at its address may have another key. */
    void recordGone(InetAddress member) {
        liveMembers.remove(member);
        lastUsed.remove(member);
    }
}
