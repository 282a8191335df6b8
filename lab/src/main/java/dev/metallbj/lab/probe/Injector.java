package dev.metallbj.lab.probe;

import dev.metallbj.lab.network.Namespace;
import org.pcap4j.core.BpfProgram.BpfCompileMode;
import org.pcap4j.core.NotOpenException;
import org.pcap4j.core.PcapHandle;
import org.pcap4j.core.PcapNativeException;

/** Sends raw frames on one interface, without validating them. Thread-safe. */
public final class Injector implements AutoCloseable {
    private final PcapHandle handle;
    private final String what;

    private Injector(PcapHandle handle, String what) {
        this.handle = handle;
        this.what = what;
    }

    /**
     * Opens an injector.
     *
     * @throws IllegalStateException if the interface cannot be opened
     */
    public static Injector open(Namespace namespace, String interfaceName) {
        String what = interfaceName + " in " + namespace;
        try {
            PcapHandle handle = FrameReader.openHandle(namespace, interfaceName);
            // This handle only sends, so keep received frames out of its ring buffer.
            handle.setFilter("less 1", BpfCompileMode.OPTIMIZE);
            return new Injector(handle, what);
        } catch (PcapNativeException | NotOpenException e) {
            throw new IllegalStateException("cannot open a capture handle on " + what, e);
        }
    }

    /**
     * Sends a frame.
     *
     * @param frame from the Ethernet header on, without the checksum
     * @throws IllegalStateException if the interface is down or was removed
     */
    public void send(byte[] frame) {
        try {
            handle.sendPacket(frame);
        } catch (PcapNativeException | NotOpenException e) {
            throw new IllegalStateException("cannot send a frame on " + what, e);
        }
    }

    @Override
    public void close() {
        handle.close();
    }
}
