package dev.metallbj.speaker.layer2.capture;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the missing capability once, however many interfaces fail to open. Owned by the announcer's loop thread. */
final class MissingCapabilityLogger {
    private static final Logger LOG = LoggerFactory.getLogger(MissingCapabilityLogger.class);

    private static final int CAP_NET_RAW = 13;
    private static final String EFFECTIVE = "CapEff:";

    private boolean logged;

    /** Returns whether the capability is missing, which explains every failure to open. Logs it the first time. */
    boolean explains(String error) {
        if (hasNetRaw()) {
            return false;
        }
        if (!logged) {
            logged = true;
            LOG.atError()
                    .addKeyValue("error", error)
                    .log("the capability CAP_NET_RAW is missing, so the speaker cannot reply to ARP requests; grant it"
                            + " with securityContext.capabilities.add: [NET_RAW] on the container, or run as root");
        }
        return true;
    }

    /** Returns false only if the kernel reports the capability as missing, so that no other error is hidden. */
    private static boolean hasNetRaw() {
        try {
            return Files.readAllLines(Path.of("/proc/self/status")).stream()
                    .filter(line -> line.startsWith(EFFECTIVE))
                    .map(line -> Long.parseUnsignedLong(
                            line.substring(EFFECTIVE.length()).strip(), 16))
                    .allMatch(bits -> (bits >>> CAP_NET_RAW & 1) == 1);
        } catch (IOException | NumberFormatException _) {
            return true;
        }
    }
}
