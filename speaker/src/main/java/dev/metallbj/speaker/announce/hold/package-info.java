/**
 * Holds the IPs that this node replies for.
 *
 * <p>{@link dev.metallbj.speaker.announce.hold.ServiceAnnouncements} applies each Service's plan,
 * {@link dev.metallbj.speaker.announce.hold.AddressTable} merges the Services that share an IP, and
 * {@link dev.metallbj.speaker.announce.hold.Announcements} is the snapshot from which the capture threads reply. This
 * package sends no frames. See behaviour 6.4 and 6.7.
 */
@NullMarked
package dev.metallbj.speaker.announce.hold;

import org.jspecify.annotations.NullMarked;
