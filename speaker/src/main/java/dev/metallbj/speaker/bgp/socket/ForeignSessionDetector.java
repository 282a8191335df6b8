package dev.metallbj.speaker.bgp.socket;

import dev.metallbj.config.IpAddress;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/**
 * Detects BGP connections of other processes on this node. A router accepts one session from each address, so a second
 * one would disrupt the session of a network plugin. The methods block.
 */
public final class ForeignSessionDetector {
    private static final int BGP_PORT = 179;
    private static final String ESTABLISHED = "01";

    private ForeignSessionDetector() {}

    /** Returns whether another process has a connection between the ends of the path, in either direction. */
    public static boolean exists(RouterPath path, int port) throws IOException {
        String ours = ":%04X ".formatted(BGP_PORT);
        String theirs = ":%04X ".formatted(port);
        for (String table : List.of("/proc/self/net/tcp", "/proc/self/net/tcp6")) {
            try (BufferedReader lines = Files.newBufferedReader(Path.of(table))) {
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    if ((line.contains(ours) || line.contains(theirs))
                            && isForeign(line.trim().split(" +"), path)) {
                        return true;
                    }
                }
            } catch (NoSuchFileException _) {
                // The kernel has no IPv6 support.
            }
        }
        return false;
    }

    /** Checks one line of the socket table, whose columns are described in proc_net(5). */
    private static boolean isForeign(String[] columns, RouterPath path) throws IOException {
        return columns[3].equals(ESTABLISHED)
                && address(columns[1]).equals(path.local().address())
                && address(columns[2]).equals(RouterPath.ip(path.router()))
                && !isOwn(columns[9]);
    }

    private static IpAddress address(String withPort) {
        ByteBuffer bytes = ByteBuffer.allocate(withPort.indexOf(':') / 2).order(ByteOrder.nativeOrder());
        for (int at = 0; bytes.hasRemaining(); at += 8) {
            bytes.putInt(Integer.parseUnsignedInt(withPort, at, at + 8, 16));
        }
        return IpAddress.ofBytes(bytes.array(), 0, bytes.capacity());
    }

    private static boolean isOwn(String inode) throws IOException {
        for (Path one : SocketOptions.descriptors()) {
            try {
                if (Files.readSymbolicLink(one).toString().equals("socket:[" + inode + "]")) {
                    return true;
                }
            } catch (NoSuchFileException _) {
                // The descriptor was closed in the meantime.
            }
        }
        return false;
    }
}
