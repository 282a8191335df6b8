/**
 * Holds the IPs that this node replies for.
 *
 * <p>{@link dev.metallbj.speaker.layer2.table.ServiceAnnouncements} applies each Service's plan,
 * {@link dev.metallbj.speaker.layer2.table.AddressTable} merges the Services that share an IP, and
 * {@link dev.metallbj.speaker.layer2.table.Announcements} is the snapshot from which the capture threads reply. This
 * package sends no frames. See behaviour 6.4 and 6.7.
 */
@NullMarked
package dev.metallbj.speaker.layer2.table;

import org.jspecify.annotations.NullMarked;
