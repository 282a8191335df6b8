/**
 * The metadata that speakers gossip in memberlist's {@code Meta} field, and its encoding.
 *
 * <p>A reader ignores fields that it does not know. The package is pure, and its values are immutable. It must not
 * depend on how the metadata is transported or how the election uses it. See docs/development/gossip.md, "Member
 * metadata".
 */
@NullMarked
package dev.metallbj.speaker.membership.meta;

import org.jspecify.annotations.NullMarked;
