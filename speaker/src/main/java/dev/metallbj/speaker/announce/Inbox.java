package dev.metallbj.speaker.announce;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.inquiry.Target;
import dev.metallbj.speaker.packet.Claim;
import dev.metallbj.speaker.packet.MacAddress;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What the announcer's loop has to look at. Others only say that something changed, never what it became; the loop then asks for the present
 * state. So nothing needs an order, saying it twice is harmless, and the size is bounded by the number of Services.
 *
 * <p>All public methods are for any thread and never block.
 */
public final class Inbox {
    private static final int CLAIMS = 1024;
    private static final int MAX_OBSERVED = 16_384;

    private final Set<String> services = ConcurrentHashMap.newKeySet();
    private final ArrayBlockingQueue<Claim> claims = new ArrayBlockingQueue<>(CLAIMS);
    private final Set<MacAddress> testimonies = ConcurrentHashMap.newKeySet();
    private final Map<Target, Claim> observed = new ConcurrentHashMap<>();
    private volatile Predicate<IpAddress> urgent = _ -> true;
    private volatile boolean cluster;
    private volatile boolean news;
    private volatile @Nullable Thread loop;

    /**
     * A Service or its endpoints changed.
     *
     * @param service namespace/name
     */
    public void serviceChanged(String service) {
        services.add(service);
        wake();
    }

    /** A node, the configuration or the members changed: all Services have to be looked at. */
    public void clusterChanged() {
        cluster = true;
        wake();
    }

    /** The network interfaces, or a capture, changed: nothing to remember, each turn looks at them. */
    public void wake() {
        news = true;
        Thread thread = loop;
        if (thread != null) {
            LockSupport.unpark(thread);
        }
    }

    /**
     * Somebody claims an address.
     *
     * @return false when too many wait already
     */
    public boolean offer(Claim claim) {
        if (claim.form().isGratuitous() && !urgent.test(claim.ip())) {
            // A takeover between two other nodes causes thousands of claims. The latest one for each IP is enough, and
            // it can wait for the next iteration.
            if (observed.size() >= MAX_OBSERVED) {
                wake();
                return false;
            }
            observed.put(new Target(claim.ip(), claim.interfaceName()), claim);
            return true;
        }
        boolean taken = claims.offer(claim);
        wake();
        return taken;
    }

    /** Another speaker has got a frame that this interface of this node had sent in the name of another node. */
    public void testified(MacAddress station) {
        if (testimonies.size() < CLAIMS) {
            testimonies.add(station);
            wake();
        }
    }

    /** Sets the IPs whose claims wake the loop. */
    void wakeFor(Predicate<IpAddress> ips) {
        urgent = ips;
    }

    /** The thread to wake from now on: the caller. */
    void attach() {
        loop = Thread.currentThread();
    }

    /**
     * Whether anything was said since {@link #read}. What is inside does not count: a turn that cannot use it yet, because it is fenced or the caches
     * are not read, leaves it there, and must not be repeated at once for it.
     */
    public boolean hasNews() {
        return news;
    }

    /** The turn begins that looks at what was said so far. */
    void read() {
        news = false;
    }

    /** Whether the cluster changed since the last call. */
    boolean takeClusterChanged() {
        boolean changed = cluster;
        cluster = false;
        return changed;
    }

    /** Moves the names of changed Services. */
    void drainServices(Consumer<String> target) {
        for (Iterator<String> names = services.iterator(); names.hasNext(); ) {
            target.accept(names.next());
            names.remove();
        }
    }

    /** Moves the interfaces of {@link #testified}. */
    void drainTestimonies(Consumer<MacAddress> target) {
        for (Iterator<MacAddress> stations = testimonies.iterator(); stations.hasNext(); ) {
            target.accept(stations.next());
            stations.remove();
        }
    }

    /** Passes on the claims that did not wake the loop. They arrived at some time since the previous call. */
    void drainObserved(Consumer<Claim> target) {
        for (Target key : List.copyOf(observed.keySet())) {
            Optional.ofNullable(observed.remove(key)).ifPresent(target);
        }
    }

    /** Moves the other claims. */
    void drainClaims(Collection<Claim> target) {
        claims.drainTo(target);
    }
}
