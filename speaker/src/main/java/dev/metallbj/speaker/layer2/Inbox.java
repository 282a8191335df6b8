package dev.metallbj.speaker.layer2;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.packet.Claim;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import dev.metallbj.speaker.layer2.probe.Target;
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
 * Collects notifications for the announcer's loop. Other threads report only that something changed, and the loop then
 * reads the current state. Order therefore does not matter, duplicates are harmless, and the size is bounded by the
 * number of Services.
 *
 * <p>All public methods are thread-safe and never block.
 */
public final class Inbox {
    private static final int MAX_CLAIMS = 1024;
    private static final int MAX_OBSERVED = 16_384;

    private final Set<String> services = ConcurrentHashMap.newKeySet();
    private final ArrayBlockingQueue<Claim> claims = new ArrayBlockingQueue<>(MAX_CLAIMS);
    private final Set<MacAddress> spoofCheckAcks = ConcurrentHashMap.newKeySet();
    private final Map<Target, Claim> observed = new ConcurrentHashMap<>();
    private volatile Predicate<IpAddress> urgent = _ -> true;
    private volatile boolean clusterChanged;
    private volatile boolean hasUpdates;
    private volatile @Nullable Thread loop;

    /**
     * Records that a Service or its endpoints changed.
     *
     * @param service namespace/name
     */
    public void serviceChanged(String service) {
        services.add(service);
        wake();
    }

    /** Records that a node, the configuration or the membership changed, so that all Services are evaluated. */
    public void clusterChanged() {
        clusterChanged = true;
        wake();
    }

    /** Wakes the loop after an interface or capture changed. Nothing is stored, because each iteration reads both. */
    public void wake() {
        hasUpdates = true;
        Thread thread = loop;
        if (thread != null) {
            LockSupport.unpark(thread);
        }
    }

    /**
     * Queues a received claim.
     *
     * @return false if the queue is full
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

    /** Records that another speaker has acknowledged the anti-spoofing check sent from this MAC address. */
    public void spoofCheckAcknowledged(MacAddress station) {
        if (spoofCheckAcks.size() < MAX_CLAIMS) {
            spoofCheckAcks.add(station);
            wake();
        }
    }

    /** Sets the IPs whose claims wake the loop. */
    void wakeFor(Predicate<IpAddress> ips) {
        urgent = ips;
    }

    /** Registers the calling thread as the one to wake. */
    void attach() {
        loop = Thread.currentThread();
    }

    /**
     * Returns whether a notification has arrived since {@link #beginIteration}. Older content does not count: an
     * iteration leaves it queued while the speaker is fenced or the caches are not synced, and the loop must not spin
     * on it.
     */
    public boolean hasUpdates() {
        return hasUpdates;
    }

    /** Marks the start of an iteration, which covers all notifications so far. */
    void beginIteration() {
        hasUpdates = false;
    }

    /** Returns whether the cluster has changed since the last call. */
    boolean takeClusterChanged() {
        boolean changed = clusterChanged;
        clusterChanged = false;
        return changed;
    }

    /** Removes and passes on the names of the changed Services. */
    void drainServices(Consumer<String> target) {
        for (Iterator<String> names = services.iterator(); names.hasNext(); ) {
            target.accept(names.next());
            names.remove();
        }
    }

    /** Removes and passes on the MAC addresses recorded by {@link #spoofCheckAcknowledged}. */
    void drainSpoofCheckAcks(Consumer<MacAddress> target) {
        for (Iterator<MacAddress> stations = spoofCheckAcks.iterator(); stations.hasNext(); ) {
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

    /** Moves the claims that woke the loop to the target. */
    void drainClaims(Collection<Claim> target) {
        claims.drainTo(target);
    }
}
