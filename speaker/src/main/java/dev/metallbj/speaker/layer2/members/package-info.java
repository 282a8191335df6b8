/**
 * The announcer's view of gossip: the live speakers, the rule set in use, the speakers' MAC addresses, fencing, and
 * this speaker's own metadata.
 *
 * <p>It reads {@code speaker.membership}, and must not depend on the gossip implementation or on what is announced. See
 * behaviour 5 (rule sets), 6.5 to 6.7 and 7.4.
 */
@NullMarked
package dev.metallbj.speaker.layer2.members;

import org.jspecify.annotations.NullMarked;
