/**
 * The announcer's log lines, Events and metrics. Users rely on their names, keys and order. Any stage may call this
 * package, and it never affects a decision. See behaviour 9 and 10.
 */
@NullMarked
package dev.metallbj.speaker.layer2.telemetry;

import org.jspecify.annotations.NullMarked;
