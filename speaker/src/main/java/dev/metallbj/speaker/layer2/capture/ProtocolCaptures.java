package dev.metallbj.speaker.layer2.capture;

import dev.metallbj.config.Cidr;
import dev.metallbj.runtime.kubernetes.Backoff;
import dev.metallbj.speaker.layer2.send.OpenLinks;
import dev.metallbj.speaker.netlink.Link;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.pcap4j.core.NotOpenException;
import org.pcap4j.core.PcapNativeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The open captures of one protocol, one for each interface that supports its IP family. Owned by the announcer's loop
 * thread.
 */
final class ProtocolCaptures {
    private static final Logger LOG = LoggerFactory.getLogger(ProtocolCaptures.class);

    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(5));

    private static final long STABLE_CAPTURE_NANOS = Duration.ofSeconds(10).toNanos();

    /** An interface that has just been deleted is no longer listed by the time of this attempt. */
    private static final int FAILURES_BEFORE_WARNING = 3;

    private static final class Slot {
        int failures;

        @Nullable
        Capture capture;

        Link link;
        long retryAt = Long.MIN_VALUE;
        long openedAt;
        boolean failureLogged;

        Slot(Link link) {
            this.link = link;
        }
    }

    private final Protocol protocol;
    private final CaptureDependencies dependencies;
    private final MissingCapabilityLogger capability;
    private final Map<Integer, Slot> slots = new HashMap<>();
    private String filter;
    private List<Cidr> filtered = List.of();

    /** @param capability shared by both protocols, so that a missing capability is logged once */
    ProtocolCaptures(Protocol protocol, CaptureDependencies dependencies, MissingCapabilityLogger capability) {
        this.protocol = protocol;
        this.capability = capability;
        this.dependencies = dependencies;
        this.filter = protocol.filter(List.of());
    }

    /**
     * Changes the kernel filters only when the set of blocks does.
     *
     * @param blocks of the protocol's family
     */
    void watch(List<Cidr> blocks) {
        if (blocks.equals(filtered)) {
            return;
        }
        filtered = List.copyOf(blocks);
        filter = protocol.filter(blocks);
        slots.values().forEach(this::applyFilter);
    }

    /** As {@link OpenLinks#follow}, for these interfaces. */
    long follow(List<Link> wanted, long now) {
        closeUnwanted(wanted);
        long next = OpenLinks.NEVER;
        for (Link link : wanted) {
            Slot slot = slots.computeIfAbsent(link.index(), _ -> new Slot(link));
            updateLink(slot, link);
            next = Math.min(next, keepOpen(slot, now));
        }
        return next;
    }

    /** Returns the interfaces that are open. */
    List<Link> open() {
        List<Link> open = new ArrayList<>(slots.size());
        for (Slot slot : slots.values()) {
            if (slot.capture != null) {
                open.add(slot.link);
            }
        }
        return open;
    }

    /** Returns the open captures. A reopened interface has a new capture object. */
    Map<Capture, Link> captures() {
        Map<Capture, Link> captures = new HashMap<>();
        for (Slot slot : slots.values()) {
            if (slot.capture != null) {
                captures.put(slot.capture, slot.link);
            }
        }
        return captures;
    }

    /** As {@link OpenLinks#hasReceivedRequest}. */
    boolean hasReceivedRequest(int interfaceIndex) {
        Slot slot = slots.get(interfaceIndex);
        return slot != null && slot.capture != null && slot.capture.hasReceivedRequest();
    }

    /** As {@link OpenLinks#send}. */
    boolean send(int interfaceIndex, byte[] frame, int length) {
        Slot slot = slots.get(interfaceIndex);
        return slot != null && slot.capture != null && slot.capture.send(frame, length);
    }

    void close() {
        closeUnwanted(List.of());
    }

    private void closeUnwanted(List<Link> wanted) {
        Set<Integer> unwanted = new HashSet<>(slots.keySet());
        wanted.forEach(link -> unwanted.remove(link.index()));
        List<Slot> removed = new ArrayList<>();
        unwanted.forEach(index -> removed.add(Objects.requireNonNull(slots.remove(index))));
        for (Slot slot : removed) {
            if (slot.capture != null) {
                slot.capture.stop();
            }
        }
        removed.forEach(ProtocolCaptures::close);
    }

    private static void updateLink(Slot slot, Link link) {
        if (link.equals(slot.link)) {
            return;
        }
        if (isDifferentInterface(slot.link, link)) {
            close(slot);
        }
        if (slot.capture != null) {
            slot.capture.updateLink(link);
        }
        slot.link = link;
        // The cause of the failure may be gone, so the backoff starts again.
        slot.failures = 0;
        slot.retryAt = Long.MIN_VALUE;
    }

    // The kernel reuses indexes. If both the name and the MAC address differ, this is not the handle's interface.
    private static boolean isDifferentInterface(Link before, Link now) {
        return !before.name().equals(now.name()) && !before.mac().equals(now.mac());
    }

    private long keepOpen(Slot slot, long now) {
        if (slot.capture != null && slot.capture.hasFailed()) {
            close(slot);
            if (now - slot.openedAt > STABLE_CAPTURE_NANOS) {
                // The interface was probably recreated under the same name.
                slot.failures = 0;
                slot.retryAt = now;
            } else {
                // A capture that keeps failing immediately is reopened with increasing backoff.
                retryLater(slot, now);
            }
        }
        if (slot.capture != null) {
            return OpenLinks.NEVER;
        }
        if (slot.retryAt <= now) {
            open(slot, now);
        }
        return slot.capture == null ? slot.retryAt : OpenLinks.NEVER;
    }

    private void open(Slot slot, long now) {
        try {
            slot.capture = Capture.open(protocol, slot.link, filter, dependencies);
            slot.openedAt = now;
            slot.failureLogged = false;
            LOG.atInfo()
                    .addKeyValue("interface", slot.link.name())
                    .addKeyValue("mac", slot.link.mac().toString())
                    .log("listening for " + protocol);
        } catch (PcapNativeException e) {
            retryLater(slot, now);
            logFailure(slot, String.valueOf(e.getMessage()));
        }
    }

    private static void retryLater(Slot slot, long now) {
        slot.failures++;
        slot.retryAt = now
                + BACKOFF.delay(slot.failures, ThreadLocalRandom.current().nextDouble())
                        .toNanos();
    }

    private void applyFilter(Slot slot) {
        if (slot.capture == null) {
            return;
        }
        try {
            slot.capture.filter(filter);
        } catch (PcapNativeException | NotOpenException e) {
            // A new handle gets the new filter.
            LOG.atWarn()
                    .addKeyValue("interface", slot.link.name())
                    .addKeyValue("error", String.valueOf(e.getMessage()))
                    .log("the capture filter was rejected; reopening the interface");
            close(slot);
            slot.retryAt = Long.MIN_VALUE;
        }
    }

    // Logs a missing capability once for all interfaces, and any other failure once for each interface.
    private void logFailure(Slot slot, String error) {
        if (!capability.explains(error) && !slot.failureLogged && slot.failures >= FAILURES_BEFORE_WARNING) {
            slot.failureLogged = true;
            LOG.atWarn()
                    .addKeyValue("interface", slot.link.name())
                    .addKeyValue("error", error)
                    .log("cannot listen for " + protocol + "; trying again");
        }
    }

    private static void close(Slot slot) {
        if (slot.capture != null) {
            slot.capture.close();
            slot.capture = null;
        }
    }
}
