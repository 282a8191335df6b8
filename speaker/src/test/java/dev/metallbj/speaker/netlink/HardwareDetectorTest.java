package dev.metallbj.speaker.netlink;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.netlink.wire.RouteMessage;
import dev.metallbj.speaker.netlink.wire.RouteMessageDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each case selects some of the interfaces that were recorded in one guest. eth0 is virtio-net, and eth1 is on PCI. */
class HardwareDetectorTest {
    @TempDir
    Path root;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            KVM guest with a bridge | lo eth0 br0   | flags : fpu hypervisor lahf_lm | eth0 is a virtio device
            arm64 guest             | lo eth0       | Features : fp asimd            | eth0 is a virtio device
            guest with emulated NIC | lo eth1 veth0 | flags : fpu hypervisor lahf_lm | the CPU has the hypervisor flag
            the flag comes last     | lo eth1       | flags : fpu hypervisor         | the CPU has the hypervisor flag
            physical machine        | lo eth1 veth0 | flags : fpu vmx lahf_lm        | ''
            physical arm64 machine  | lo eth1 wlan0 | Features : fp asimd            | ''
            kind node in a guest    | lo veth0 br0  | flags : fpu hypervisor lahf_lm | ''
            """)
    void aVirtualMachineHasANicAndAVirtualBusOrCpu(String machine, String interfaces, String cpu, String expected)
            throws IOException {
        Files.writeString(Files.createDirectory(root.resolve("proc")).resolve("cpuinfo"), "processor : 0\n" + cpu);

        assertEquals(expected, detector(interfaces).findVirtualMachineEvidence().orElse(""));
    }

    @ParameterizedTest
    @CsvSource({
        "198.51.100.11, wlan0, wlan0",
        "198.51.100.11, eth1, ''",
        "192.0.2.11, wlan0, ''",
        "203.0.113.1, wlan0, ''"
    })
    void onlyTheInterfaceWithTheAddressCountsAsWireless(String ip, String radio, String expected) throws IOException {
        Files.createDirectories(root.resolve("sys/class/net/" + radio + "/phy80211"));

        HardwareDetector detector = detector("lo eth0 eth1 wlan0 br0 address");

        assertEquals(
                expected, detector.findWirelessInterface(IpAddress.parse(ip)).orElse(""));
    }

    private HardwareDetector detector(String labels) throws IOException {
        List<RouteMessage> messages = new ArrayList<>();
        try (InputStream recording = getClass().getResourceAsStream("qemu-guest.txt")) {
            for (String line : new String(recording.readAllBytes(), StandardCharsets.UTF_8).split("\n")) {
                String[] words = line.split(" ");
                if (List.of(labels.split(" ")).contains(words[0])) {
                    ByteBuffer bytes = ByteBuffer.wrap(Base64.getDecoder().decode(words[1]));
                    assertEquals(0, RouteMessageDecoder.read(bytes.order(ByteOrder.LITTLE_ENDIAN), messages::add));
                }
            }
        }
        return new HardwareDetector(messages, root);
    }
}
