package dev.metallbj.lab.network;

import dev.metallbj.lab.linux.KernelFeature;
import dev.metallbj.lab.process.Command;
import dev.metallbj.lab.process.Processes;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Delays all frames of one port, in both directions, until the run ends. It uses VDE's {@code wirefilter}, because not
 * every kernel has netem. A segment can have one. Used by one thread.
 */
public final class DelayLine {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(10);

    private final SocketChannel console;

    /**
     * Inserts the line between the port and its bridge, with no delay yet.
     *
     * @throws UncheckedIOException if {@code wirefilter} cannot be reached
     */
    public DelayLine(SegmentPort port, Processes processes) {
        KernelFeature.require(KernelFeature.TUN);
        Namespace namespace = port.segment().namespace();
        namespace.ipBatch(List.of(
                "link add delay0 up type bridge",
                "tuntap add delay-host mode tap",
                "tuntap add delay-switch mode tap",
                "link set delay-host master delay0 up",
                "link set delay-switch master " + NetworkSegment.BRIDGE + " up"));
        Path hub = processes.run().directory().resolve("delay-hub");
        Path socket = processes.run().directory().resolve("delay-console");
        start(processes, namespace, "vde_switch", "--hub", "--tap=delay-host", "--sock=" + hub);
        awaitFile(hub.resolve("ctl"));
        start(processes, namespace, "wirefilter", "--vde-plug=" + hub + ":tap://delay-switch", "--mgmt=" + socket);
        awaitFile(socket);
        try {
            console = SocketChannel.open(UnixDomainSocketAddress.of(socket));
            processes.run().onClose(console);
            console.configureBlocking(false);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot connect to " + socket, e);
        }
        namespace.ip("link", "set", port.bridgePort(), "master", "delay0");
    }

    /** Starts a VDE process with an open standard input, at whose end it would exit. */
    private static void start(Processes processes, Namespace namespace, String... argv) {
        String input = processes.run().directory().resolve(argv[0] + ".in").toString();
        List<String> command = new ArrayList<>(List.of("sh", "-c", "mkfifo \"$0\" && exec \"$@\" <>\"$0\"", input));
        command.addAll(List.of(argv));
        processes.start(Command.of(argv[0], command).in(namespace));
    }

    private static void awaitFile(Path file) {
        Await.require(Duration.ofMillis(20), START_TIMEOUT, () -> Files.exists(file), () -> file + " does not exist");
    }

    /** Sets the time that the line adds to a round trip. */
    public void setRoundTrip(Duration time) {
        try {
            console.read(ByteBuffer.allocate(4_096)); // Discards the responses, which would fill the socket.
            console.write(StandardCharsets.US_ASCII.encode("delay " + time.toMillis() / 2 + "\n"));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot set the delay", e);
        }
    }
}
