package dev.metallbj.speaker.layer2;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.packet.Claim;
import dev.metallbj.speaker.layer2.packet.ReceivedFrame;
import dev.metallbj.speaker.membership.GossipInbox;
import dev.metallbj.speaker.membership.meta.DirectMessage;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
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
public final class Inbox implements GossipInbox {
    private static final int MAX_QUEUED = 1024;

    private final Set<String> services = ConcurrentHashMap.newKeySet();
    private final ArrayBlockingQueue<ReceivedFrame> frames = new ArrayBlockingQueue<>(MAX_QUEUED);
    private final ArrayBlockingQueue<DirectMessage> messages = new ArrayBlockingQueue<>(MAX_QUEUED);
    private final Map<String, Boolean> kernelResponses = new ConcurrentHashMap<>();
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
     * Queues a received frame.
     *
     * @return false if the queue is full
     */
    public boolean offer(ReceivedFrame frame) {
        if (frame instanceof Claim claim
                && claim.form().isGratuitous()
                && !claim.isFromRouter()
                && !urgent.test(claim.ip())) {
            return true; // A takeover between two other nodes causes thousands of claims, which do not matter here.
        }
        boolean taken = frames.offer(frame);
        wake();
        return taken;
    }

    @Override
    public void received(DirectMessage message) {
        if (messages.offer(message)) {
            wake();
        }
    }

    @Override
    public void kernelResponded(String node, boolean accepted) {
        kernelResponses.put(node, accepted);
        wake();
    }

    /** Sets the IPs whose unsolicited claims are queued. */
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
        drain(services, target);
    }

    /** Removes and passes on the nodes whose kernels have responded, and whether they accepted the connection. */
    void drainKernelResponses(BiConsumer<String, Boolean> target) {
        drain(kernelResponses.entrySet(), response -> target.accept(response.getKey(), response.getValue()));
    }

    void drainMessages(Consumer<DirectMessage> target) {
        drain(messages, target);
    }

    void drainFrames(Consumer<ReceivedFrame> target) {
        drain(frames, target);
    }

    /** Takes only what is there now, so that a flood cannot keep the loop from its other work. */
    private static <T> void drain(Collection<T> source, Consumer<T> target) {
        Iterator<T> items = source.iterator();
        for (int left = source.size(); left > 0 && items.hasNext(); left--) {
            T item = items.next();
            items.remove();
            target.accept(item);
        }
    }
}
