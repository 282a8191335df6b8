package dev.metallbj.speaker.netlink;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.netlink.wire.RouteMessage;
import dev.metallbj.speaker.netlink.wire.RouteMessage.AddressState;
import dev.metallbj.speaker.netlink.wire.RouteMessage.LinkState;
import dev.metallbj.speaker.netlink.wire.RouteRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Detects whether the node is a virtual machine, and whether an address is on Wi-Fi (behaviour 7.8). It needs no
 * privileges. The interfaces are those at the time of {@link #read}. Thread-safe.
 */
public final class HardwareDetector {
    /** The buses of paravirtual NICs. They identify a guest on arm64, which has no {@code hypervisor} CPU flag. */
    private static final Set<String> VIRTUAL_BUSES = Set.of("virtio", "vmbus", "xen");

    private final List<LinkState> nics = new ArrayList<>();
    private final List<AddressState> addresses = new ArrayList<>();
    private final Path root;

    /** @param root the directory that contains {@code proc} and {@code sys} */
    HardwareDetector(List<RouteMessage> messages, Path root) {
        this.root = root;
        for (RouteMessage message : messages) {
            if (message instanceof LinkState link
                    && link.isEthernet()
                    && link.kind().isEmpty()) {
                nics.add(link);
            } else if (message instanceof AddressState address) {
                addresses.add(address);
            }
        }
    }

    /**
     * Lists the interfaces and addresses of the caller's network namespace.
     *
     * @throws IOException if netlink fails
     */
    public static HardwareDetector read() throws IOException {
        List<RouteMessage> messages = new ArrayList<>(NetlinkSocket.dump(RouteRequest::links));
        messages.addAll(NetlinkSocket.dump(RouteRequest::addresses));
        return new HardwareDetector(messages, Path.of("/"));
    }

    /**
     * Returns the evidence that the node is a virtual machine, for a log message. A node without a NIC is a container,
     * as with kind. It does not count even on a virtual machine, because all such nodes pause together.
     *
     * @throws IOException if {@code /proc/cpuinfo} cannot be read
     */
    public Optional<String> findVirtualMachineEvidence() throws IOException {
        for (LinkState nic : nics) {
            if (VIRTUAL_BUSES.contains(nic.bus())) {
                return Optional.of(nic.name() + " is a " + nic.bus() + " device");
            }
        }
        return !nics.isEmpty() && hasHypervisorFlag()
                ? Optional.of("the CPU has the hypervisor flag")
                : Optional.empty();
    }

    private boolean hasHypervisorFlag() throws IOException {
        try (Stream<String> lines = Files.lines(root.resolve("proc/cpuinfo"), StandardCharsets.ISO_8859_1)) {
            return lines.filter(line -> line.startsWith("flags"))
                    .limit(1)
                    .anyMatch(line -> List.of(line.split(" ")).contains("hypervisor"));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Returns the name of the wireless interface that has the address. Many wired machines have an idle radio too. */
    public Optional<String> findWirelessInterface(IpAddress ip) {
        return nics.stream()
                .filter(nic -> addresses.stream()
                        .anyMatch(address ->
                                address.index() == nic.index() && address.ip().equals(ip)))
                .map(LinkState::name)
                .filter(name -> Files.exists(root.resolve("sys/class/net/" + name + "/phy80211")))
                .findFirst();
    }
}
