package dev.metallbj.speaker.layer2.capture;

import com.sun.jna.NativeLibrary;
import dev.metallbj.speaker.netlink.SystemCalls;
import java.io.IOException;
import java.lang.reflect.Field;
import org.pcap4j.core.PcapHandle;
import org.pcap4j.core.PcapNativeException;

/**
 * Makes a libpcap handle fail a send instead of waiting for room in the socket's buffer. That buffer fills up when the
 * transmit queue of a NIC hangs, and a waiting announcer would neglect all other interfaces.
 *
 * <p>libpcap's own non-blocking mode also stops it from waiting for frames, so the capture thread would spin. This
 * class changes only the socket, which pcap4j does not expose.
 */
final class NonBlockingSend {
    private static final int F_SETFL = 4;
    private static final int O_NONBLOCK = 0x800;

    private NonBlockingSend() {}

    static void enable(PcapHandle handle) throws PcapNativeException {
        try {
            // JnaRules registers this field for the native image.
            Field pointer = PcapHandle.class.getDeclaredField("handle");
            pointer.setAccessible(true);
            // JNA has loaded libpcap with global symbols.
            int socket =
                    NativeLibrary.getProcess().getFunction("pcap_fileno").invokeInt(new Object[] {pointer.get(handle)});
            SystemCalls.check("fcntl", SystemCalls.fcntl(socket, F_SETFL, O_NONBLOCK));
        } catch (ReflectiveOperationException | IOException e) {
            throw new PcapNativeException("cannot make the packet socket non-blocking: " + e.getMessage(), e);
        }
    }
}
