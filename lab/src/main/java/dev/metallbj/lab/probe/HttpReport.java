package dev.metallbj.lab.probe;

import java.util.Collections;
import java.util.List;
import java.util.SortedSet;

/**
 * The results of a series of HTTP requests, each on its own connection. Immutable. Times are from {@link
 * System#nanoTime}.
 *
 * @param answers the successful and the lost requests; a request is lost if its connection timed out or was refused
 * @param cut the send times of requests whose established connection broke. This happens to a request in flight when
 *     its IP moves, as with any load balancer that shares no state between nodes, and a retry succeeds.
 * @param refused the send times of the lost requests whose connection was reset during the handshake
 * @param reasons why requests were lost, for failure messages
 */
public record HttpReport(UdpReport answers, List<Long> cut, List<Long> refused, SortedSet<String> reasons) {
    public HttpReport {
        cut = List.copyOf(cut);
        refused = List.copyOf(refused);
        reasons = Collections.unmodifiableSortedSet(reasons);
    }

    /** Returns the number of lost requests, not counting those whose connection was cut. */
    public int lost() {
        return answers.lost();
    }

    /** Returns a summary for failure messages. */
    @Override
    public String toString() {
        return (answers.sent() + cut.size()) + " requests, " + lost() + " lost"
                + (reasons.isEmpty() ? "" : " " + reasons) + ", " + cut.size() + " cut"
                + answers.longestOutage()
                        .map(outage -> ", longest outage " + outage)
                        .orElse("");
    }
}
