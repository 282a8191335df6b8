/**
 * Receives the frames of other hosts, and delivers them to the probes and to conflict detection.
 *
 * <p>This is the last stage of the data flow. It may depend on the other stages, and its changes take effect in the
 * next evaluations. See behaviour 7.
 */
@NullMarked
package dev.metallbj.speaker.layer2.listen;

import org.jspecify.annotations.NullMarked;
