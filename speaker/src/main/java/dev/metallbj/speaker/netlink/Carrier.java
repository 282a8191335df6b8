package dev.metallbj.speaker.netlink;

/**
 * The carrier state of an interface.
 *
 * @param up whether frames can pass; the operational state UNKNOWN counts as up
 * @param changes the number of carrier changes since the interface was created, which reveals a loss between two polls
 */
public record Carrier(String interfaceName, boolean up, long changes) {}
