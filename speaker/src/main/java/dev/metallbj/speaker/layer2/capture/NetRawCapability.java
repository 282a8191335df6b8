package dev.metallbj.speaker.layer2.capture;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Whether this process may open raw sockets (capabilities(7), CAP_NET_RAW). */
final class NetRawCapability {
    /** What is missing and how to grant it, in one sentence. */
    static final String HOW_TO_GRANT =
            "the capability CAP_NET_RAW is missing, so the speaker cannot reply to ARP requests; grant it"
                    + " with securityContext.capabilities.add: [NET_RAW] on the container, or run as root";

    private static final int CAP_NET_RAW = 13;
    private static final String EFFECTIVE = "CapEff:";

    private NetRawCapability() {}

    /**
     * Returns false only if the kernel reports it as missing. If unknown, returns true so that the real error is shown.
     */
    static boolean isHeld() {
        try {
            for (String line : Files.readAllLines(Path.of("/proc/self/status"))) {
                if (line.startsWith(EFFECTIVE)) {
                    long bits = Long.parseUnsignedLong(
                            line.substring(EFFECTIVE.length()).strip(), 16);
                    return (bits >>> CAP_NET_RAW & 1) == 1;
                }
            }
        } catch (IOException | NumberFormatException _) {
            return true;
        }
        return true;
    }
}
