package dev.metallbj.speaker.layer2.capture;

import dev.metallbj.speaker.netlink.Link;
import java.util.Locale;
import java.util.function.LongSupplier;
import org.pcap4j.core.BpfProgram.BpfCompileMode;
import org.pcap4j.core.NotOpenException;
import org.pcap4j.core.PcapHandle;
import org.pcap4j.core.PcapHandle.PcapDirection;
import org.pcap4j.core.PcapNativeException;
import org.pcap4j.core.PcapNetworkInterface.PromiscuousMode;
import org.pcap4j.core.RawPacketListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A capture of one protocol on one interface: a libpcap handle, and the thread that passes its frames to a
 * {@link FrameHandler}. pcap4j allocates a few objects per frame.
 *
 * <p>The announcer's loop thread opens, changes and closes it.
 */
final class Capture {
    private static final Logger LOG = LoggerFactory.getLogger(Capture.class);

    private static final int BUFFER_BYTES = 256 * 1024;
    // This delays neither delivery nor the end of the loop. A shorter timeout would only use CPU while idle.
    private static final int TIMEOUT_MILLIS = 1_000;
    private static final int STACK_BYTES = 256 * 1024;
    private static final int FOREVER = -1;
    private static final long JOIN_TIMEOUT_MILLIS = 1_500;

    private final Protocol protocol;
    private final CaptureDependencies dependencies;
    private final PcapHandle handle;
    private final Thread thread;
    private final FrameHandler handler;
    private String filter;
    private volatile boolean closing;
    private volatile boolean failed;

    private Capture(Protocol protocol, Link link, String filter, PcapHandle handle, CaptureDependencies dependencies) {
        this.protocol = protocol;
        this.dependencies = dependencies;
        this.handle = handle;
        this.filter = filter;
        this.handler = new FrameHandler(protocol.responder(link), dependencies, this::send);
        this.thread =
                new Thread(null, this::run, protocol.name().toLowerCase(Locale.ROOT) + "-" + link.name(), STACK_BYTES);
        thread.setDaemon(true);
    }

    /**
     * Opens the interface and starts replying.
     *
     * @param link an interface that supports the protocol's IP family
     * @param filter an expression from {@link Protocol#filter}
     * @throws PcapNativeException with libpcap's message, if the interface is down or removed, or access is denied
     */
    static Capture open(Protocol protocol, Link link, String filter, CaptureDependencies dependencies)
            throws PcapNativeException {
        PcapHandle handle = new PcapHandle.Builder(link.name())
                .snaplen(protocol.snapLength())
                .promiscuousMode(PromiscuousMode.NONPROMISCUOUS)
                .direction(PcapDirection.IN)
                .immediateMode(true)
                .timeoutMillis(TIMEOUT_MILLIS)
                .bufferSize(BUFFER_BYTES)
                .build();
        try {
            NonBlockingSend.enable(handle);
            handle.setFilter(filter, BpfCompileMode.OPTIMIZE);
        } catch (PcapNativeException | NotOpenException e) {
            handle.close();
            throw new PcapNativeException(String.valueOf(e.getMessage()), e);
        }
        Capture capture = new Capture(protocol, link, filter, handle, dependencies);
        capture.thread.start();
        return capture;
    }

    /** Updates the interface's name and addresses. The handle stays bound to its index. */
    void updateLink(Link link) {
        handler.setResponder(protocol.responder(link));
    }

    /**
     * Replaces the kernel filter if it differs, which loses about 40 µs of frames.
     *
     * @throws PcapNativeException if the filter is rejected
     */
    void filter(String expression) throws PcapNativeException, NotOpenException {
        if (!expression.equals(filter)) {
            handle.setFilter(expression, BpfCompileMode.OPTIMIZE);
            filter = expression;
        }
    }

    boolean hasReceivedRequest() {
        return handler.hasReceivedRequest();
    }

    /** Returns whether the loop has ended unexpectedly, because the interface is gone. */
    boolean hasFailed() {
        return failed;
    }

    /**
     * Sends one frame without blocking. Safe to call while the capture thread runs.
     *
     * @return whether the kernel accepted the frame
     */
    boolean send(byte[] frame, int length) {
        try {
            handle.sendPacket(frame, length);
            return true;
        } catch (PcapNativeException | NotOpenException _) {
            dependencies.metrics().sendFailed();
            return false;
        }
    }

    /**
     * Ends the loop without waiting. The capture thread then frees the handle, which blocks in the kernel for tens of
     * milliseconds, so stop all captures before you close the first.
     */
    void stop() {
        if (!closing) {
            closing = true;
            try {
                handle.breakLoop();
            } catch (NotOpenException _) {
                // The loop has just ended, and its thread has freed the handle.
            }
        }
    }

    /** Ends the loop, and waits until the handle is freed. Closing the handle of a running loop hangs. */
    void close() {
        stop();
        try {
            thread.join(JOIN_TIMEOUT_MILLIS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        if (thread.isAlive()) {
            LOG.atWarn()
                    .addKeyValue("thread", thread.getName())
                    .log("packet capture did not stop; its handle stays open");
        } else if (handle.isOpen()) {
            handle.close(); // The loop had failed before.
        }
    }

    private void run() {
        try {
            LongSupplier capturedMillis = () -> handle.getTimestamp().getTime();
            handle.loop(FOREVER, (RawPacketListener) frame -> handler.accept(frame, capturedMillis));
        } catch (InterruptedException _) {
            // This is how libpcap reports breakLoop.
        } catch (PcapNativeException | NotOpenException e) {
            LOG.debug("capture {} ended: {}", thread.getName(), e.getMessage());
        }
        if (closing) {
            handle.close();
        } else {
            failed = true;
            dependencies.onFailure().run();
        }
    }
}
