package dev.metallbj.speaker.layer2.capture;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the missing capability once, however many interfaces fail to open. Owned by the announcer's loop thread. */
final class MissingCapabilityLogger {
    private static final Logger LOG = LoggerFactory.getLogger(MissingCapabilityLogger.class);

    private boolean said;

    /** Returns whether the capability is missing, which explains every failure to open. Logs it the first time. */
    boolean explains(String error) {
        if (NetRawCapability.isHeld()) {
            return false;
        }
        if (!said) {
            said = true;
            LOG.atError().addKeyValue("error", error).log(NetRawCapability.HOW_TO_GRANT);
        }
        return true;
    }
}
