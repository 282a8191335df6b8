/**
 * Defines the log format: one JSON object per line on standard output (behaviour 10). The keys {@code level}, {@code
 * ts} and {@code msg} come first, followed by the event's key-value pairs in the order in which they were added. There
 * is no whitespace, because users search for adjacent keys.
 *
 * <p>Code logs through SLF4J, for example {@code log.atInfo().addKeyValue("event", LogEvent.STARTED).log("...")}. A
 * line is encoded on the thread that logs it. Logback is configured in code, which saves 4 MB and 620 classes compared
 * with XML.
 */
@NullMarked
package dev.metallbj.runtime.log;

import org.jspecify.annotations.NullMarked;
