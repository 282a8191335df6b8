package dev.metallbj.speaker.link;

import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The functions of libc that sockets need beyond what Java offers, through JNA, which pcap4j has loaded anyway.
 *
 * <p>{@code size_t} and {@code ssize_t} are longs: that is so on 64-bit Linux only. Buffers must be direct. Any thread; {@link #errno} is that of the
 * calling one.
 */
public final class SystemCalls {
    static final int EINTR = 4;
    static final int EAGAIN = 11;
    static final int ENODEV = 19;
    static final int ENOBUFS = 105;

    static {
        // What the JVM has loaded; a look-up by name would search the machine for a file.
        Native.register(SystemCalls.class, NativeLibrary.getProcess());
    }

    private SystemCalls() {}

    /** socket(2). */
    public static native int socket(int domain, int type, int protocol);

    /** bind(2). */
    static native int bind(int fd, ByteBuffer address, int length);

    /** setsockopt(2). */
    public static native int setsockopt(int fd, int level, int option, ByteBuffer value, int length);

    /** getsockopt(2) of an int. */
    public static native int getsockopt(int fd, int level, int option, int[] value, int[] length);

    /** sendto(2). */
    public static native long sendto(
            int fd, byte[] message, long length, int flags, ByteBuffer address, int addressLength);

    /** send(2). */
    static native long send(int fd, byte[] message, long length, int flags);

    /** recvfrom(2); waits as the socket says. */
    public static native long recvfrom(
            int fd, ByteBuffer buffer, long length, int flags, ByteBuffer sender, ByteBuffer senderLength);

    /** close(2). */
    public static native int close(int fd);

    /** Why the last call of this thread failed. */
    static int errno() {
        return Native.getLastError();
    }

    /**
     * Returns the result of a call.
     *
     * @throws IOException with {@code what} and the number of the error if it has failed
     */
    public static int check(String what, int result) throws IOException {
        if (result < 0) {
            throw new IOException(what + ": errno " + errno());
        }
        return result;
    }
}
