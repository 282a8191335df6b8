package dev.metallbj.speaker.cluster;

import dev.metallbj.config.IpAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Detects that the node has replaced the speaker's gossip address, and that a restart would give the speaker the new one
 * (behaviour 8.7). It polls only while no interface has the address. Thread-safe.
 */
public final class AddressChangeDetector {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /**
     * The detector's inputs, which it reads on its own thread.
     *
     * @param isLocal tests whether one of the node's interfaces has an address
     * @param isFromKubelet whether the kubelet, and not a user, sets the gossip address at each start
     * @param hasPeers whether another node has a speaker
     * @param nodeAddresses returns the Node's primary addresses, or none if they cannot be read; may block
     */
    public record Sources(
            Predicate<IpAddress> isLocal,
            BooleanSupplier isFromKubelet,
            BooleanSupplier hasPeers,
            Supplier<List<IpAddress>> nodeAddresses) {}

    private final IpAddress address;
    private final Sources sources;
    private final ScheduledExecutorService thread;
    private final Consumer<IpAddress> onChange;
    private final AtomicBoolean isPolling = new AtomicBoolean();
    private Optional<IpAddress> previous = Optional.empty();

    /**
     * Creates a detector that is idle until {@link #linksChanged}.
     *
     * @param thread a single thread
     * @param onChange receives the new address, once, on that thread
     */
    public AddressChangeDetector(
            IpAddress address, Sources sources, ScheduledExecutorService thread, Consumer<IpAddress> onChange) {
        this.address = address;
        this.sources = sources;
        this.thread = thread;
        this.onChange = onChange;
    }

    /** Records that the node's addresses have been listed or have changed. Does not block. */
    public void linksChanged() {
        if (!sources.isLocal.test(address) && isPolling.compareAndSet(false, true)) {
            var _ = thread.schedule(this::run, POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void run() {
        poll().ifPresentOrElse(onChange, () -> {
            isPolling.set(false);
            linksChanged();
        });
    }

    /** Returns the new address if the previous poll has found it too, so that the kubelet has had time to read it. */
    Optional<IpAddress> poll() {
        Optional<IpAddress> before = previous;
        previous = findReplacement();
        return previous.equals(before) ? previous : Optional.empty();
    }

    private Optional<IpAddress> findReplacement() {
        // A speaker without peers announces without gossip, so a restart would only interrupt it.
        if (sources.isLocal.test(address)
                || !sources.isFromKubelet.getAsBoolean()
                || !sources.hasPeers.getAsBoolean()) {
            return Optional.empty();
        }
        // The other speakers could not reach an address of the other family.
        return sources.nodeAddresses.get().stream()
                .filter(listed -> listed.family() == address.family() && !listed.equals(address))
                .filter(sources.isLocal)
                .findFirst();
    }
}
