package dev.metallbj.speaker.address;

import dev.metallbj.config.IpAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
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
     * @param local returns the node's addresses, each with the name of its interface
     * @param isFromKubelet whether the kubelet, and not a user, sets the gossip address at each start
     * @param hasPeers whether another node has a speaker
     * @param nodeAddresses returns the Node's primary addresses, or none if they cannot be read; may block
     * @param hostIps returns the node's addresses in the status of the speaker's Pod, or none if they cannot be read; may
     *     block
     */
    public record Sources(
            Supplier<Map<IpAddress, String>> local,
            BooleanSupplier isFromKubelet,
            BooleanSupplier hasPeers,
            Supplier<List<IpAddress>> nodeAddresses,
            Supplier<List<IpAddress>> hostIps) {}

    private final IpAddress address;
    private final Sources sources;
    private final ScheduledExecutorService thread;
    private final Consumer<IpAddress> onChange;
    private Optional<Future<?>> polling = Optional.empty();

    /** The node's addresses when it last had the gossip address; empty if it never has. */
    private volatile Map<IpAddress, String> beforeLoss = Map.of();

    /** The result of the last poll. Used only by the polling thread. */
    private Optional<IpAddress> previous = Optional.empty();

    /**
     * Creates a detector that is idle until {@link #linksChanged}.
     *
     * @param thread a single thread
     * @param onChange receives the new address on that thread, and ends the process
     */
    public AddressChangeDetector(
            IpAddress address, Sources sources, ScheduledExecutorService thread, Consumer<IpAddress> onChange) {
        this.address = address;
        this.sources = sources;
        this.thread = thread;
        this.onChange = onChange;
    }

    /** Records that the node's addresses have been listed or have changed. Does not block. */
    public synchronized void linksChanged() {
        Map<IpAddress, String> local = sources.local.get();
        if (local.containsKey(address)) {
            polling.ifPresent(task -> task.cancel(false));
            polling = Optional.empty();
            beforeLoss = local;
        } else if (polling.isEmpty()) {
            polling = Optional.of(thread.scheduleWithFixedDelay(
                    () -> poll().ifPresent(onChange),
                    POLL_INTERVAL.toMillis(),
                    POLL_INTERVAL.toMillis(),
                    TimeUnit.MILLISECONDS));
        }
    }

    /** Returns the new address if the previous poll has found it too, so that the kubelet has had time to read it. */
    Optional<IpAddress> poll() {
        Optional<IpAddress> before = previous;
        previous = findReplacement();
        return previous.equals(before) ? previous : Optional.empty();
    }

    private Optional<IpAddress> findReplacement() {
        Map<IpAddress, String> local = sources.local.get();
        // A speaker without peers announces without gossip, so a restart would only interrupt it.
        if (local.containsKey(address) || !sources.isFromKubelet.getAsBoolean() || !sources.hasPeers.getAsBoolean()) {
            return Optional.empty();
        }
        return readReportedAddresses().stream()
                .filter(listed -> hasSameFamily(listed) && local.containsKey(listed) && !isFallback(listed))
                .findFirst();
    }

    /**
     * The kubelet starts a container with the address in its cached Node. If it has lost its connections with the old
     * address, that cache is up to a minute behind the Node, and only the Pod's status shows when it has caught up.
     */
    private List<IpAddress> readReportedAddresses() {
        // The Pod's status is up to 90 s later, and a speaker that has started without its address announces nothing.
        if (beforeLoss.isEmpty()) {
            return sources.nodeAddresses.get();
        }
        List<IpAddress> hostIps = sources.hostIps.get();
        // Before Kubernetes 1.29, the status has only the Node's first address.
        return hostIps.isEmpty() || hostIps.stream().anyMatch(this::hasSameFamily)
                ? hostIps
                : sources.nodeAddresses.get();
    }

    /** The other speakers could not reach an address of the other family. */
    private boolean hasSameFamily(IpAddress other) {
        return other.family() == address.family();
    }

    /**
     * A kubelet falls back to another interface, such as Wi-Fi, while a lease is late or a VPN is down. A speaker that
     * followed it would stay there when the address returns.
     */
    private boolean isFallback(IpAddress listed) {
        Map<IpAddress, String> before = beforeLoss;
        return before.containsKey(listed) && !Objects.equals(before.get(listed), before.get(address));
    }
}
