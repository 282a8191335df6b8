package dev.metallbj.speaker.bgp;

import java.time.Duration;

/**
 * What the flags say about BGP.
 *
 * @param namespace the operator's
 * @param pod the name of this speaker's Pod, or empty if it is unknown
 * @param depreferCordoned whether routers are asked to use a cordoned node last
 * @param drainTime from making routes unattractive to withdrawing them, when the speaker stops
 * @param localDelay from the first local endpoint of a {@code Local} Service to its route
 */
public record BgpSettings(
        String node,
        String namespace,
        String pod,
        boolean ignoreExcludeLabel,
        boolean depreferCordoned,
        Duration drainTime,
        Duration localDelay) {}
