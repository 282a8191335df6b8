package dev.metallbj.speaker.netlink;

import dev.metallbj.runtime.kubernetes.Backoff;
import dev.metallbj.speaker.netlink.wire.RouteMessage;
import dev.metallbj.speaker.netlink.wire.RouteMessageDecoder;
import dev.metallbj.speaker.netlink.wire.RouteRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the node's interfaces and addresses through netlink notifications, which arrive within a millisecond. It
 * relists everything after a receive buffer overrun, when {@link #requestRelist} is called, and once a minute as a
 * safeguard.
 *
 * <p>The thread that {@link #start} starts is the only writer of the published snapshot. Any thread may read it.
 */
public final class LinkMonitor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LinkMonitor.class);

    private static final long RELIST_INTERVAL_NANOS = Duration.ofSeconds(60).toNanos();

    /** The minimum interval between listings, which limits the CPU cost of repeated buffer overruns. */
    private static final long MIN_LISTING_INTERVAL_NANOS = Duration.ofMillis(50).toNanos();

    /** A listing normally takes a few milliseconds. After this time it is considered lost. */
    private static final long LISTING_TIMEOUT_NANOS = Duration.ofSeconds(2).toNanos();

    private static final Duration RECEIVE_TIMEOUT = Duration.ofSeconds(2);
    private static final Backoff REOPEN_BACKOFF = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(5));

    /** Enough kernel memory for the notifications of a thousand interfaces that are created at once. */
    private static final int RECEIVE_BUFFER_BYTES = 1024 * 1024;

    /** The maximum number of reads before a snapshot is published, so that a burst of changes is batched. */
    private static final int MAX_READS_PER_BATCH = 64;

    private static final int STACK_BYTES = 128 * 1024;

    private enum Listing {
        NONE,
        LINKS,
        ADDRESSES
    }

    private final LinkTable table;
    private final Runnable onChange;
    private final Thread thread;
    private volatile NodeNetwork published = NodeNetwork.NONE;
    private volatile @Nullable NetlinkSocket socket;
    private volatile boolean closed;
    private volatile boolean relistRequested;

    private Listing listing = Listing.NONE;
    private boolean listedOnce;
    private boolean relistNeeded = true;
    private int sequence;
    private long listedAt;
    private int failures;
    private boolean loggedMalformed;

    /**
     * Creates the monitor without starting it.
     *
     * @param excludes the interfaces to omit from {@link Links#all}
     * @param onChange called on the reading thread after {@link #network()} changes; must not block
     */
    public LinkMonitor(InterfaceExcludes excludes, Runnable onChange) {
        this.table = new LinkTable(excludes);
        this.onChange = onChange;
        this.thread = new Thread(null, this::run, "links", STACK_BYTES);
        thread.setDaemon(true);
    }

    /**
     * Lists the interfaces of the caller's network namespace, so that {@link #links()} is populated on return, and then
     * continues in the background. A netlink failure is logged and retried in the background.
     */
    public void start() {
        long until = System.nanoTime() + LISTING_TIMEOUT_NANOS;
        do {
            runOnce();
        } while (!listedOnce && failures == 0 && System.nanoTime() - until < 0);
        thread.start();
    }

    /** Returns the latest interfaces, or {@link Links#NONE} before {@link #start}. */
    public Links links() {
        return published.links();
    }

    /** Returns the latest interfaces and addresses. */
    public NodeNetwork network() {
        return published;
    }

    /** Requests a relist, because a failed capture suggests that an interface changed. Thread-safe and non-blocking. */
    public void requestRelist() {
        relistRequested = true;
        wake();
    }

    /** Stops the thread, which closes the socket. */
    @Override
    public void close() {
        closed = true;
        wake();
    }

    private void wake() {
        NetlinkSocket waiting = socket;
        if (waiting != null) {
            waiting.send(RouteRequest.noop(0));
        }
        LockSupport.unpark(thread);
    }

    private void run() {
        while (!closed) {
            if (failures > 0) {
                double random = ThreadLocalRandom.current().nextDouble();
                LockSupport.parkNanos(
                        this, REOPEN_BACKOFF.delay(failures, random).toNanos());
            }
            runOnce();
        }
        closeSocket();
    }

    private void runOnce() {
        try {
            NetlinkSocket open = ensureOpen();
            beginDueListing(open, System.nanoTime());
            handle(open, open.receive(true));
            for (int i = 1; i < MAX_READS_PER_BATCH && handle(open, open.receive(false)); i++) {
                // Drain the socket.
            }
            publish();
            failures = 0;
        } catch (IOException e) {
            onFailure(e);
        }
    }

    private NetlinkSocket ensureOpen() throws IOException {
        NetlinkSocket open = socket;
        if (open == null) {
            open = NetlinkSocket.open(NetlinkSocket.LINKS_AND_ADDRESSES, RECEIVE_TIMEOUT, RECEIVE_BUFFER_BYTES);
            socket = open;
            listing = Listing.NONE;
            relistNeeded = true;
        }
        return open;
    }

    private void beginDueListing(NetlinkSocket open, long now) throws IOException {
        if (listing != Listing.NONE) {
            if (now - listedAt > LISTING_TIMEOUT_NANOS) {
                throw new IOException("the kernel did not finish listing the interfaces");
            }
            return;
        }
        if (relistRequested) {
            relistRequested = false;
            relistNeeded = true;
        }
        if (relistNeeded || now - listedAt > RELIST_INTERVAL_NANOS) {
            pauseUntil(listedAt + MIN_LISTING_INTERVAL_NANOS, now);
            while (handle(open, open.receive(false))) {
                // After an overrun, the kernel silently drops notifications until the socket is empty. Also, an older
                // notification would count as part of the listing, and keep an entry whose removal was lost.
            }
            relistNeeded = false;
            listedAt = System.nanoTime();
            table.beginListing();
            listing = Listing.LINKS;
            request(open, RouteRequest.links(++sequence));
        }
    }

    private void pauseUntil(long due, long now) {
        if (listedOnce && due - now > 0) {
            LockSupport.parkNanos(this, due - now);
        }
    }

    private static void request(NetlinkSocket open, byte[] request) throws IOException {
        if (!open.send(request)) {
            throw new IOException("the kernel did not accept the request to list the interfaces");
        }
    }

    // Returns whether more data may be available.
    private boolean handle(NetlinkSocket open, int received) throws IOException {
        if (received == NetlinkSocket.NO_DATA) {
            return false;
        }
        if (received == NetlinkSocket.OVERRUN) {
            LOG.debug("netlink receive buffer overran; relisting the interfaces");
            relistNeeded = true;
            return true;
        }
        Listing before = listing;
        int malformed = RouteMessageDecoder.read(open.received(), this::handle);
        if (malformed > 0 && !loggedMalformed) {
            loggedMalformed = true;
            LOG.atWarn()
                    .addKeyValue("messages", malformed)
                    .log("ignoring unreadable netlink messages in the kernel's interface list");
        }
        if (before == Listing.LINKS && listing == Listing.ADDRESSES) {
            request(open, RouteRequest.addresses(++sequence));
        }
        return true;
    }

    private void handle(RouteMessage message) {
        switch (message) {
            case RouteMessage.LinkState state -> table.put(state);
            case RouteMessage.LinkRemoved gone -> table.removeLink(gone.index());
            case RouteMessage.AddressState state -> table.put(state);
            case RouteMessage.AddressRemoved gone -> table.remove(gone);
            case RouteMessage.DumpInterrupted interrupted -> relistNeeded |= interrupted.sequence() == sequence;
            case RouteMessage.EndOfDump end -> onDumpEnd(end.sequence());
            case RouteMessage.Acknowledgement ack -> onAcknowledgement(ack);
            case RouteMessage.NeighborEntry _, RouteMessage.Route _ -> {
                // This socket requests neither neighbors nor routes.
            }
        }
    }

    private void onDumpEnd(int dump) {
        if (dump != sequence || listing == Listing.NONE) {
            return;
        }
        if (listing == Listing.LINKS) {
            listing = Listing.ADDRESSES;
            return;
        }
        listing = Listing.NONE;
        // An entry that the listing missed because of a concurrent change must not be treated as removed.
        if (!relistNeeded || !listedOnce) {
            table.endListing();
            listedOnce = true;
        }
    }

    // If the kernel rejects a listing, keep the known state and retry later.
    private void onAcknowledgement(RouteMessage.Acknowledgement ack) {
        if (ack.errno() != 0 && ack.sequence() == sequence && listing != Listing.NONE) {
            LOG.debug("the kernel rejected the request to list the interfaces: errno {}", ack.errno());
            listing = Listing.NONE;
            relistNeeded = true;
        }
    }

    private void publish() {
        if (!listedOnce || !table.takeChanged()) {
            return;
        }
        NodeNetwork now = table.snapshot();
        if (!now.equals(published)) {
            published = now;
            onChange.run();
        }
    }

    private void onFailure(IOException e) {
        closeSocket();
        failures++;
        if (failures == 1) {
            LOG.atError()
                    .addKeyValue("error", String.valueOf(e.getMessage()))
                    .log("cannot watch the network interfaces with netlink; using the last known"
                            + " interfaces and trying again");
        }
    }

    private void closeSocket() {
        NetlinkSocket open = socket;
        socket = null;
        if (open != null) {
            open.close();
        }
    }
}
