package dev.metallbj.speaker.bgp;

import java.time.Duration;

/**
 * The command-line settings for BGP.
 *
 * @param namespace the operator's namespace
 * @param pod the name of this speaker's Pod, or empty if it is unknown
 * @param depreferCordoned whether a cordoned node advertises at the lowest preference
 * @param drainTime the time at shutdown between lowering the preference of the routes and withdrawing them
 * @param localDelay the time between the first local endpoint of a {@code Local} Service and its route
 * @param bootDelay {@code --boot-delay} if the machine has just booted, otherwise zero
 */
public record BgpSettings(
        String node,
        String namespace,
        String pod,
        boolean ignoreExcludeLabel,
        boolean depreferCordoned,
        Duration drainTime,
        Duration localDelay,
        Duration bootDelay) {}
