package dev.metallbj.controller.overview;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.overview.bgp.Sessions;
import dev.metallbj.controller.overview.row.Health;
import dev.metallbj.controller.overview.row.Move;
import dev.metallbj.controller.overview.row.NodeRow;
import dev.metallbj.controller.overview.row.PeerRow;
import dev.metallbj.controller.overview.row.PoolRow;
import dev.metallbj.controller.overview.row.ServiceRow;
import dev.metallbj.controller.overview.seen.SeenEvent;
import dev.metallbj.controller.overview.seen.SeenService;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What is shown at present, with the revision in which each part of it changed last. A Service that changes costs what one Service costs, and a question about changes what has
 * changed. One thread at a time.
 */
public final class Overview {
    /** In which speakers report who has taken over, or has begun: nobody is to be alarmed meanwhile. */
    private static final Duration TO_SETTLE = Duration.ofSeconds(3);

    /** Services that are told at once: with a tenth of a CPU 10,000 would take longer than a browser waits. */
    private static final int TOLD = 2_500;

    private static final int PART = 500;

    private final String name;
    private boolean isFirst = true;
    private long revision;
    private final Revised<ServiceRow> services = new Revised<>();
    private final Revised<NodeRow> nodes = new Revised<>();
    private final Revised<PoolRow> pools = new Revised<>();
    private final Revised<PeerRow> peers = new Revised<>();
    private final Revised<Finding> findings = new Revised<>();
    private final Revised<Move> moves = new Revised<>();
    private List<SeenEvent> events = List.of();
    private final Set<String> shared = new HashSet<>();

    /** Services that nobody announces since then, and that may be about to be. */
    private final Map<ServiceKey, Instant> settling = new HashMap<>();

    /** Those that nobody has begun to announce in that time, the first one first. */
    private final Set<ServiceKey> silent = new LinkedHashSet<>();

    private final Tally tally = new Tally();
    private Health health = Summary.of(tally, List.of(), false);

    /** @param name of these revisions, so that those of another controller mean nothing here; without {@code -} */
    public Overview(String name) {
        this.name = name;
    }

    /** All that is shown of one moment. */
    public static Picture of(Observed seen, List<Finding> found) {
        Overview overview = new Overview("");
        overview.takeAll(seen, found);
        return overview.since("", Integer.MAX_VALUE);
    }

    /** Everything may be another. */
    public void takeAll(Observed seen, List<Finding> found) {
        Set<ServiceKey> keys = new HashSet<>(seen.services().keySet());
        for (ServiceRow row : services.all()) {
            int slash = row.name().indexOf('/');
            keys.add(new ServiceKey(row.name().substring(0, slash), row.name().substring(slash + 1)));
        }
        take(seen, keys, found);
    }

    /**
     * Takes in what has changed.
     *
     * @param changed the only Services of which anything may be another
     * @param found all findings there are now
     */
    public void take(Observed seen, Set<ServiceKey> changed, List<Finding> found) {
        revision++;
        ServiceRows rows = new ServiceRows(seen);
        int shown = 0;
        for (ServiceKey key : changed) {
            show(key, seen, rows);
            shown++;
            if (shown % PART == 0) {
                revision++; // so that they can be told in parts
            }
        }
        nodes.replace(NodeRows.of(seen, tally::addressesOf), revision);
        pools.replace(PoolRows.of(seen), revision);
        peers.replace(Sessions.rows(seen), revision);
        Map<String, Finding> byId = new LinkedHashMap<>();
        found.forEach(finding -> byId.put(finding.id(), finding));
        findings.replace(byId, revision);
        showMoves(seen);
        health = Summary.of(tally, found, seen.knowsAnnouncements());
        isFirst = false;
    }

    private void show(ServiceKey key, Observed seen, ServiceRows rows) {
        String row = key.toString();
        boolean wasShared = shared.remove(row);
        SeenService service = seen.services().get(key);
        if (service == null) {
            settling.remove(key);
            silent.remove(key);
            services.remove(row, revision).ifPresent(before -> tally.remove(before, wasShared));
            return;
        }
        ServiceRow now = rows.of(service);
        if (now.state() != ServiceRow.State.SILENT) {
            settling.remove(key);
            silent.remove(key);
        } else if (!silent.contains(key)) {
            if (isFirst || isOver(settling.computeIfAbsent(key, _ -> seen.time()), seen.time())) {
                settling.remove(key);
                silent.add(key);
            } else {
                now = now.settling();
            }
        }
        services.put(row, now, revision).ifPresent(before -> tally.remove(before, wasShared));
        tally.add(now, service.sharesIp());
        if (service.sharesIp()) {
            shared.add(row);
        }
    }

    private static boolean isOver(Instant since, Instant now) {
        return !now.isBefore(since.plus(TO_SETTLE));
    }

    /** Services that nobody announces, the one that is silent for longest first. */
    public Set<ServiceKey> silent() {
        return silent;
    }

    /** Services whose row is another now only because time has passed. */
    public Set<ServiceKey> overdue(Instant now) {
        Set<ServiceKey> overdue = new HashSet<>();
        settling.forEach((key, since) -> {
            if (isOver(since, now)) {
                overdue.add(key);
            }
        });
        return overdue;
    }

    @SuppressWarnings("ReferenceEquality") // the same object as long as they are the same
    private void showMoves(Observed seen) {
        if (seen.events() == events) {
            return;
        }
        events = seen.events();
        Map<String, Move> byId = new LinkedHashMap<>();
        Moves.of(seen).reversed().forEach(move -> byId.put(id(move), move));
        moves.replace(byId, revision);
    }

    private static String id(Move move) {
        return move.time() + " " + move.service() + " " + move.to();
    }

    /** What has changed since then; everything where that cannot be told. Of many Services only some are told, and the others to who asks for what comes next. */
    public Picture since(String before) {
        return since(before, TOLD);
    }

    private Picture since(String before, int most) {
        Optional<Long> known = known(before);
        long after = known.orElse(-1L);
        long last = Math.min(revision, services.revisionWith(after, most));
        return new Picture(
                name + "-" + last,
                known.isEmpty(),
                health,
                nodes.changedAfter(after),
                pools.changedAfter(after),
                peers.changedAfter(after),
                services.changedBetween(after, last),
                findings.changedAfter(after),
                moves.changedBetween(after, last),
                known.isEmpty()
                        ? Picture.Gone.NOTHING
                        : new Picture.Gone(
                                services.goneAfter(after),
                                nodes.goneAfter(after),
                                pools.goneAfter(after),
                                peers.goneAfter(after),
                                findings.goneAfter(after)));
    }

    private Optional<Long> known(String text) {
        if (!text.startsWith(name + "-")) {
            return Optional.empty();
        }
        try {
            long number = Long.parseLong(text, name.length() + 1, text.length(), 10);
            boolean isTold = number >= 0
                    && number <= revision
                    && services.remembers(number)
                    && nodes.remembers(number)
                    && pools.remembers(number)
                    && peers.remembers(number)
                    && findings.remembers(number);
            return isTold ? Optional.of(number) : Optional.empty();
        } catch (NumberFormatException anything) {
            return Optional.empty();
        }
    }
}
