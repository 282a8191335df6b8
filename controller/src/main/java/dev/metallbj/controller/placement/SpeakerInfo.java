package dev.metallbj.controller.placement;

import java.time.Instant;

/**
 * A speaker Pod.
 *
 * @param version from its label or image tag; may be empty
 * @param isReady false also while it terminates
 * @param waitingReason such as {@code CrashLoopBackOff}; empty if no container is waiting
 * @param crashReason why a container last crashed, such as {@code OOMKilled}; empty if none did, or if the Pod is being
 *     deleted
 * @param since when its readiness last changed, or else when it was created
 */
public record SpeakerInfo(
        String pod,
        String node,
        String version,
        boolean isReady,
        String waitingReason,
        String crashReason,
        Instant since) {}
