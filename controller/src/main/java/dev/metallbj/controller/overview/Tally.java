package dev.metallbj.controller.overview;

import dev.metallbj.controller.overview.row.ServiceRow;
import dev.metallbj.controller.overview.row.ServiceRow.State;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/**
 * How many addresses there are, in all and at each node, and how many Services are not well; kept up by single Services. An address that several Services share
 * is counted once.
 */
final class Tally {
    private final Map<State, Integer> states = new EnumMap<>(State.class);
    private final Map<String, Integer> byNode = new HashMap<>();

    /** How many Services have a shared address, by {@code group address}. */
    private final Map<String, Integer> sharers = new HashMap<>();

    private int addresses;
    private int silent;
    private int idle;
    private int flawed;

    int services(State state) {
        return states.getOrDefault(state, 0);
    }

    /** All that Services have. */
    int addresses() {
        return addresses;
    }

    /** Those that nobody answers for although somebody should. */
    int silent() {
        return silent;
    }

    /** Those that nobody answers for because nothing would serve. */
    int idle() {
        return idle;
    }

    /** Services that are answered, and lack something. */
    int flawed() {
        return flawed;
    }

    int addressesOf(String node) {
        return byNode.getOrDefault(node, 0);
    }

    /** @param isShared whether other Services may have its addresses too */
    void add(ServiceRow row, boolean isShared) {
        count(row, isShared, 1);
    }

    /** Takes back what {@link #add} was given. */
    void remove(ServiceRow row, boolean isShared) {
        count(row, isShared, -1);
    }

    private void count(ServiceRow row, boolean isShared, int change) {
        states.merge(row.state(), change, Integer::sum);
        int own = distinct(row, row.state() == State.ANNOUNCED ? "answered" : "unanswered", isShared, change);
        addresses += own;
        if (row.state() == State.SILENT) {
            silent += row.level() == Level.ERROR ? own : 0;
            idle += row.level() == Level.ERROR ? 0 : own;
        } else if (row.state() == State.ANNOUNCED && row.level() != Level.OK) {
            flawed += change;
        }
        if (!row.node().isEmpty() && !row.routedBy().contains(row.node())) {
            countAt(row.node(), row, isShared, change);
        }
        row.routedBy().forEach(node -> countAt(node, row, isShared, change));
    }

    private void countAt(String node, ServiceRow row, boolean isShared, int change) {
        byNode.merge(node, distinct(row, "at " + node, isShared, change), Integer::sum);
    }

    /** By how much the number of different addresses in a group changes. */
    private int distinct(ServiceRow row, String group, boolean isShared, int change) {
        int own = 0;
        for (String address : row.addresses()) {
            own += !isShared || isFirst(group + " " + address, change) ? change : 0;
        }
        return own;
    }

    /** Whether nobody else has it: before this one came, or after it went. */
    private boolean isFirst(String place, int change) {
        int now = sharers.merge(place, change, Integer::sum);
        if (now == 0) {
            sharers.remove(place);
        }
        return now == (change > 0 ? 1 : 0);
    }
}
