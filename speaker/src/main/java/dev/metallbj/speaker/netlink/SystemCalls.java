package dev.metallbj.speaker.netlink;

import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Binds the libc socket functions that Java lacks. It uses JNA, which pcap4j already loads.
 *
 * <p>{@code size_t} and {@code ssize_t} are mapped to long, which is correct only on 64-bit Linux. Buffers must be
 * direct. Thread-safe; {@link #errno} is specific to the calling thread.
 */
public final class SystemCalls {
    static final int EINTR = 4;
    static final int EAGAIN = 11;
    static final int ENOBUFS = 105;

    static {
        // Use the symbols that the JVM has loaded. Loading libc by name would search the file system.
        Native.register(SystemCalls.class, NativeLibrary.getProcess());
    }

    private SystemCalls() {}

    /** socket(2). */
    public static native int socket(int domain, int type, int protocol);

    /** bind(2). */
    static native int bind(int fd, ByteBuffer address, int length);

    /** setsockopt(2). */
    public static native int setsockopt(int fd, int level, int option, ByteBuffer value, int length);

    /** getsockopt(2) for an int option. */
    public static native int getsockopt(int fd, int level, int option, int[] value, int[] length);

    /** fcntl(2) with an int argument. */
    public static native int fcntl(int fd, int command, int argument);

    /** sendto(2). */
    public static native long sendto(
            int fd, byte[] message, long length, int flags, ByteBuffer address, int addressLength);

    /** send(2). */
    static native long send(int fd, byte[] message, long length, int flags);

    /** recvfrom(2), which blocks according to the socket's options. */
    public static native long recvfrom(
            int fd, ByteBuffer buffer, long length, int flags, ByteBuffer sender, ByteBuffer senderLength);

    /** close(2). */
    public static native int close(int fd);

    /** Returns the error of the last failed call on this thread. */
    static int errno() {
        return Native.getLastError();
    }

    /**
     * Returns the result of a successful call.
     *
     * @throws IOException if the call failed; the message contains {@code what} and the errno
     */
    public static int check(String what, int result) throws IOException {
        if (result < 0) {
            throw new IOException(what + ": errno " + errno());
        }
        return result;
    }
}
