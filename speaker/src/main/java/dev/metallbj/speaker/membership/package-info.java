/**
 * Defines the interface between gossip and the rest of the speaker: the
 * {@link dev.metallbj.speaker.membership.GroupSnapshot} of speakers, and this speaker's metadata. The memberlist
 * adapter implements it and the announcer uses it. This package must not depend on either.
 */
@NullMarked
package dev.metallbj.speaker.membership;

import org.jspecify.annotations.NullMarked;
