package dev.metallbj.lab.probe;

import dev.metallbj.lab.network.Namespace;
import java.sql.Timestamp;
import org.pcap4j.core.BpfProgram.BpfCompileMode;
import org.pcap4j.core.NotOpenException;
import org.pcap4j.core.PcapHandle;
import org.pcap4j.core.PcapHandle.PcapDirection;
import org.pcap4j.core.PcapNativeException;
import org.pcap4j.core.PcapNetworkInterface.PromiscuousMode;

/**
 * A capture and the thread that reads it, from {@link #start} until it is closed or the interface is removed.
 *
 * <p>Immediate mode delivers a frame within microseconds. The ring buffer holds about 10,000 short frames.
 */
final class FrameReader implements AutoCloseable {
    private static final int MAX_FRAME_LENGTH = 1_514;
    private static final int RING_BYTES = 8 << 20;
    // Only limits how long an idle read sleeps. In immediate mode, frames do not wait for it.
    private static final int READ_TIMEOUT_MILLIS = 100;

    private final PcapHandle handle;
    private final Thread thread;
    private Listener listener = (frame, stamp) -> {};
    private Runnable onEnd = () -> {};

    /** Receives frames on the reader's thread. */
    interface Listener {
        /**
         * Handles one frame.
         *
         * @param stamp the kernel's timestamp
         */
        void frame(byte[] frame, Timestamp stamp);
    }

    private FrameReader(PcapHandle handle, String threadName) {
        this.handle = handle;
        this.thread = Thread.ofPlatform().daemon().name(threadName).unstarted(this::read);
    }

    /**
     * Opens a capture. The ring buffer collects matching frames immediately.
     *
     * @param filter a pcap-filter(7) expression
     * @throws IllegalStateException if the interface or the filter is invalid
     */
    static FrameReader open(Namespace namespace, String interfaceName, String filter, String threadName) {
        return open(namespace, interfaceName, filter, threadName, PcapDirection.INOUT);
    }

    /** Like {@link #open(Namespace, String, String, String)}, but only for received frames. */
    static FrameReader openReceived(Namespace namespace, String interfaceName, String filter, String threadName) {
        return open(namespace, interfaceName, filter, threadName, PcapDirection.IN);
    }

    private static FrameReader open(
            Namespace namespace, String interfaceName, String filter, String threadName, PcapDirection direction) {
        try {
            PcapHandle handle = openHandle(namespace, interfaceName, direction);
            handle.setFilter(filter, BpfCompileMode.OPTIMIZE);
            return new FrameReader(handle, threadName);
        } catch (PcapNativeException | NotOpenException e) {
            throw new IllegalStateException(
                    "cannot capture \"" + filter + "\" on " + interfaceName + " in " + namespace, e);
        }
    }

    static PcapHandle openHandle(Namespace namespace, String interfaceName) throws PcapNativeException {
        return openHandle(namespace, interfaceName, PcapDirection.INOUT);
    }

    private static PcapHandle openHandle(Namespace namespace, String interfaceName, PcapDirection direction)
            throws PcapNativeException {
        return namespace.call(() -> new PcapHandle.Builder(interfaceName)
                .snaplen(MAX_FRAME_LENGTH)
                .bufferSize(RING_BYTES)
                .promiscuousMode(PromiscuousMode.PROMISCUOUS)
                .immediateMode(true)
                .timeoutMillis(READ_TIMEOUT_MILLIS)
                .direction(direction)
                .build());
    }

    /** Starts the reader thread. Call it only once. */
    void start(Listener frames) {
        start(frames, () -> {});
    }

    /**
     * Like {@link #start(Listener)}.
     *
     * @param ended runs on the reader's thread when it stops
     */
    void start(Listener frames, Runnable ended) {
        listener = frames;
        onEnd = ended;
        thread.start();
    }

    private void read() {
        try {
            handle.loop(-1, (byte[] frame) -> listener.frame(frame, handle.getTimestamp()));
        } catch (InterruptedException e) {
            // close() has called breakLoop(), which ends the loop with this exception.
        } catch (PcapNativeException | NotOpenException e) {
            // The interface was removed.
        } finally {
            onEnd.run();
        }
    }

    /** Stops the thread, then closes the capture. Idempotent. */
    @Override
    public void close() {
        try {
            handle.breakLoop();
            // Closing a handle that another thread reads would hang.
            thread.join();
        } catch (NotOpenException e) {
            return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        handle.close();
    }
}
