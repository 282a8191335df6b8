package dev.metallbj.speaker.layer2.capture;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.send.OpenLinks;
import dev.metallbj.speaker.layer2.table.Announcement;
import dev.metallbj.speaker.netlink.Link;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.StandardProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.nio.channels.MembershipKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Joins the solicited-node group (RFC 4291 section 2.7.1) of each announced IPv6 address on its interfaces. A switch
 * with MLD snooping forwards solicitations only to members, and libpcap joins no group. Owned by the announcer's loop
 * thread.
 *
 * <p>It reconciles the complete state each time. Addresses with the same last 24 bits share one membership. No socket
 * is opened until there is an IPv6 address.
 */
final class SolicitedNodeGroups {
    private static final Logger LOG = LoggerFactory.getLogger(SolicitedNodeGroups.class);
    private static final long RETRY_INTERVAL_NANOS = Duration.ofSeconds(5).toNanos();

    private static final IpAddress FIRST_GROUP = IpAddress.parse("ff02::1:ff00:0");
    private static final int LAST_24_BITS = 0xff_ffff;

    /**
     * @param opening identifies one opening of the interface, because a reopened interface has to join again
     * @param suffix the last 24 bits of the group
     */
    private record Membership(Object opening, int suffix) {}

    /** A socket with up to as many memberships as the kernel allows ({@code net.core.optmem_max}). */
    private static final class Socket {
        final DatagramChannel channel;
        boolean full;
        int memberships;

        Socket(DatagramChannel channel) {
            this.channel = channel;
        }
    }

    private record Joined(Socket socket, MembershipKey key) {}

    private final Map<Membership, Joined> joined = new HashMap<>();
    private final List<Socket> sockets = new ArrayList<>();
    private final Map<Object, NetworkInterface> interfaces = new HashMap<>();
    private Map<Object, Link> open = Map.of();
    private List<Announcement> announced = List.of();
    private long retryAt = OpenLinks.NEVER;
    private boolean failureLogged;

    /**
     * Applies the interfaces that are open for NDP.
     *
     * @param present the interfaces, keyed by an object that identifies each opening
     * @return when to call again if nothing changes
     */
    long follow(Map<?, Link> present, long now) {
        if (!present.equals(open) || retryAt <= now) {
            open = Map.copyOf(present);
            interfaces.keySet().retainAll(present.keySet());
            reconcile(now);
        }
        return retryAt;
    }

    /** Applies the announced IPs. */
    void announce(List<Announcement> present, long now) {
        announced = present.stream().filter(one -> !one.ip().isV4()).toList();
        reconcile(now);
    }

    void close() {
        sockets.forEach(SolicitedNodeGroups::close);
        sockets.clear();
        joined.clear();
    }

    /** Returns the number of sockets in use, for tests. */
    int sockets() {
        return sockets.size();
    }

    private void reconcile(long now) {
        Set<Membership> wanted = wanted();
        // Leave first, because an interface that has returned with the same index cannot join a group twice.
        leaveAllBut(wanted);
        boolean all = true;
        for (Membership membership : wanted) {
            all &= joined.containsKey(membership) || join(membership);
        }
        failureLogged &= !all;
        retryAt = all ? OpenLinks.NEVER : now + RETRY_INTERVAL_NANOS;
    }

    private Set<Membership> wanted() {
        Set<Membership> wanted = new HashSet<>();
        for (Announcement one : announced) {
            open.forEach((opening, link) -> {
                if (one.interfaces().contains(link.name())) {
                    wanted.add(new Membership(opening, (int) one.ip().low() & LAST_24_BITS));
                }
            });
        }
        return wanted;
    }

    private void leaveAllBut(Set<Membership> wanted) {
        for (Iterator<Map.Entry<Membership, Joined>> all = joined.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<Membership, Joined> one = all.next();
            if (!wanted.contains(one.getKey())) {
                Joined left = one.getValue();
                left.key.drop(); // This also works if the interface is gone.
                left.socket.full = false;
                left.socket.memberships--;
                all.remove();
            }
        }
        for (Iterator<Socket> all = sockets.iterator(); all.hasNext(); ) {
            Socket socket = all.next();
            if (socket.memberships == 0) {
                close(socket);
                all.remove();
            }
        }
    }

    private boolean join(Membership membership) {
        Link link = open.get(membership.opening);
        if (link == null) {
            return true; // The membership is no longer needed.
        }
        try {
            InetAddress group = InetAddress.getByAddress(
                    new IpAddress(FIRST_GROUP.high(), FIRST_GROUP.low() | membership.suffix).toBytes());
            joined.put(membership, join(group, networkInterface(membership.opening, link)));
            return true;
        } catch (IOException | RuntimeException e) { // The exception is unchecked if the kernel has no IPv6.
            logFailure(link, e);
            return false;
        }
    }

    private Joined join(InetAddress group, NetworkInterface on) throws IOException {
        List<Socket> filled = new ArrayList<>();
        for (Socket socket : sockets) {
            if (!socket.full) {
                try {
                    return join(socket, group, on);
                } catch (IOException _) {
                    socket.full = true;
                    filled.add(socket);
                }
            }
        }
        Socket fresh = new Socket(DatagramChannel.open(StandardProtocolFamily.INET6));
        try {
            Joined result = join(fresh, group, on);
            sockets.add(fresh);
            return result;
        } catch (IOException | RuntimeException e) {
            close(fresh);
            filled.forEach(socket -> socket.full = false); // The cause is not the membership limit.
            throw e;
        }
    }

    private static Joined join(Socket socket, InetAddress group, NetworkInterface on) throws IOException {
        MembershipKey key = socket.channel.join(group, on);
        socket.memberships++;
        return new Joined(socket, key);
    }

    private NetworkInterface networkInterface(Object opening, Link link) throws IOException {
        NetworkInterface known = interfaces.get(opening);
        if (known == null) {
            known = NetworkInterface.getByIndex(link.index());
            if (known == null) {
                throw new IOException("no network interface has the index " + link.index());
            }
            interfaces.put(opening, known);
        }
        return known;
    }

    // Logs a failure. It is not fatal, because solicitations still arrive unless the switch snoops MLD.
    private void logFailure(Link link, Exception e) {
        if (!failureLogged) {
            failureLogged = true;
            LOG.atWarn()
                    .addKeyValue("interface", link.name())
                    .addKeyValue("error", String.valueOf(e.getMessage()))
                    .log("cannot join a solicited-node multicast group: a switch with MLD snooping"
                            + " will not deliver neighbor solicitations for its addresses; trying again");
        }
    }

    private static void close(Socket socket) {
        try {
            socket.channel.close();
        } catch (IOException e) {
            LOG.debug("a socket for multicast groups was not closed: {}", e.getMessage());
        }
    }
}
