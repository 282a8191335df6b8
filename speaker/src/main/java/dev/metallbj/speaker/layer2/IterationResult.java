package dev.metallbj.speaker.layer2;

import dev.metallbj.speaker.layer2.table.AddressTable.Change;
import java.util.List;

/**
 * The result of one announcer iteration, before it is published. Immutable.
 *
 * @param evaluatedAny whether any Service was evaluated
 * @param startedAt when the first evaluation began, in monotonic nanoseconds
 * @param changes the changes to the IPs that this node replies for and claims
 */
record IterationResult(boolean evaluatedAny, long startedAt, List<Change> changes) {}
