/**
 * Replicates through direct gossip messages which speaker replies for which IP.
 *
 * <p>Each speaker keeps a log of its own holdings, and sends the changes to every live speaker until they are
 * acknowledged. An idle group sends nothing. The package is pure, and is owned by the announcer's loop thread. It must
 * not depend on Services, elections or frames. See behaviour 7.1.
 */
@NullMarked
package dev.metallbj.speaker.layer2.sync;

import org.jspecify.annotations.NullMarked;
