package dev.metallbj.memberlist;

import dev.metallbj.memberlist.state.Input;
import dev.metallbj.memberlist.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Holds other threads' requests to the gossip thread. Apart from messages and kernel checks, only the latest request of
 * each kind is kept, so no limit is needed. Thread-safe.
 */
final class AgentRequests {
    /** Further messages are dropped, which is allowed because delivery is best-effort. */
    private static final int MAX_MESSAGES = 256;

    private final AtomicReference<Optional<Bytes>> meta = new AtomicReference<>(Optional.empty());
    private final AtomicReference<Optional<Set<String>>> successions = new AtomicReference<>(Optional.empty());
    private final AtomicReference<OptionalLong> confirm = new AtomicReference<>(OptionalLong.empty());
    private final ArrayBlockingQueue<Input.Tell> messages = new ArrayBlockingQueue<>(MAX_MESSAGES);
    private final ArrayBlockingQueue<String> kernelChecks = new ArrayBlockingQueue<>(MAX_MESSAGES);
    /** Whether any request is pending. Set after the request, and cleared before it is read. */
    private volatile boolean pending;

    private volatile boolean open;
    private volatile boolean peers;
    private volatile boolean nodes;
    private volatile boolean rejoin;
    private volatile boolean leave;
    private volatile boolean close;

    /**
     * Requests opening the port, and returns whether this is the first call. The application's peer list is valid from
     * then on, even if it is empty.
     */
    boolean open() {
        if (open) {
            return false;
        }
        peers = true;
        nodes = true;
        open = true;
        pending = true;
        return true;
    }

    void peersChanged() {
        peers = true;
        pending = true;
    }

    void nodesChanged() {
        nodes = true;
        pending = true;
    }

    void rejoin() {
        rejoin = true;
        pending = true;
    }

    void leave() {
        leave = true;
        pending = true;
    }

    void close() {
        close = true;
    }

    void setMetadata(Bytes newMeta) {
        meta.set(Optional.of(newMeta));
        pending = true;
    }

    void successions(Set<String> nodes) {
        successions.set(Optional.of(Set.copyOf(nodes)));
        pending = true;
    }

    void confirm(long since) {
        confirm.set(OptionalLong.of(since));
        pending = true;
    }

    void sendMessage(String node, Bytes content) {
        messages.offer(new Input.Tell(node, content));
        pending = true;
    }

    void checkKernel(String node) {
        kernelChecks.offer(node);
        pending = true;
    }

    /** Returns whether a request has arrived since the last call, or this member is leaving. */
    boolean takeAny() {
        if (!pending) {
            return leave;
        }
        pending = false;
        return true;
    }

    /** Returns whether {@link #open} was ever called. */
    boolean isOpen() {
        return open;
    }

    boolean isLeaving() {
        return leave;
    }

    boolean isClosed() {
        return close;
    }

    boolean takePeersChanged() {
        // Cleared before the list is read, so that a concurrent change is seen in the next iteration.
        if (!peers) {
            return false;
        }
        peers = false;
        return true;
    }

    boolean takeNodesChanged() {
        if (!nodes) {
            return false;
        }
        nodes = false;
        return true;
    }

    /** Returns true from {@link #rejoin} until {@link #rejoined}. */
    boolean isRejoining() {
        return rejoin;
    }

    void rejoined() {
        rejoin = false;
    }

    Optional<Bytes> takeMeta() {
        return meta.getAndSet(Optional.empty());
    }

    List<Input.Tell> takeMessages() {
        List<Input.Tell> taken = new ArrayList<>();
        messages.drainTo(taken);
        return taken;
    }

    Optional<Set<String>> takeWatchedMembers() {
        return successions.getAndSet(Optional.empty());
    }

    OptionalLong takeConfirm() {
        return confirm.getAndSet(OptionalLong.empty());
    }

    /** Passes on the node of each kernel check. A check stays queued until the action has returned. */
    void takeKernelChecks(Consumer<String> action) {
        for (int left = kernelChecks.size(); left > 0; left--) {
            try {
                action.accept(kernelChecks.element());
            } finally {
                kernelChecks.remove();
            }
        }
    }

    boolean isKernelCheckQueued(String node) {
        return kernelChecks.contains(node);
    }
}
