package dev.metallbj.speaker.announce;

import dev.metallbj.speaker.announce.hold.AddressTable.Change;
import java.util.List;

/**
 * What one turn of the announcer has decided, before anybody is told. Immutable.
 *
 * @param isAny whether a Service was due
 * @param begun monotonic nanoseconds when the first one was looked at
 * @param changes of what is answered for and claimed
 */
record Decided(boolean isAny, long begun, List<Change> changes) {}
