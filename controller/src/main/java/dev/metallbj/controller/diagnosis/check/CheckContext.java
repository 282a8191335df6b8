package dev.metallbj.controller.diagnosis.check;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.model.AggregateRoutes;
import dev.metallbj.controller.diagnosis.model.BgpModel;
import dev.metallbj.controller.diagnosis.model.ClientNetworks;
import dev.metallbj.controller.diagnosis.model.ElectionModel;
import dev.metallbj.controller.diagnosis.model.NodeHealth;
import dev.metallbj.controller.diagnosis.problem.Cause;
import dev.metallbj.controller.diagnosis.problem.Check;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.problem.Problem;
import dev.metallbj.controller.diagnosis.problem.ProblemCode;
import dev.metallbj.controller.diagnosis.problem.SuggestedCommand;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import dev.metallbj.text.ProblemFormats;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The inputs of one diagnosis, and the problems found so far. Groups causes by their ID. Not thread-safe. */
final class CheckContext {
    private static final int MAX_NAMED_SERVICES = 100;
    private static final String OWN_CAUSES_HINT =
            " Each Service's details, which kubectl metallb why also prints, show its own cause and fix.";

    final ClusterSnapshot snapshot;
    final NodeHealth nodes;
    final ElectionModel election;
    final BgpModel bgp;
    final AggregateRoutes aggregates;
    final ClientNetworks networks;

    /** The nodes whose speaker is MetalLB's. It reports no node status and, depending on its version, no other. */
    final Set<String> metalLbNodes;

    /** The fix for invalid pools, which is the same for all pending Services. */
    final String invalidPoolFix;

    /** For each pool that allows no namespace, the namespaces that lose their IPs once it allows another one. */
    final Map<String, Set<String>> unselectedNamespaces = new TreeMap<>();

    final Map<String, Set<String>> problemsByNode = new HashMap<>();
    final Map<String, Cause> speakerFailures = new HashMap<>();
    final Map<Object, Instant> observedSince = new HashMap<>();

    /** The checks that met a possible fault in its grace period. */
    final Set<Check> undecided = EnumSet.noneOf(Check.class);

    private final Map<Object, Instant> previous;
    private final Map<String, ProblemBuilder> builders = new HashMap<>();
    private final Map<String, List<Cause>> bySubject = new HashMap<>();

    private int deferrals;

    CheckContext(ClusterSnapshot snapshot, Map<Object, Instant> previous) {
        this.snapshot = snapshot;
        this.previous = previous;
        nodes = new NodeHealth(snapshot);
        election = new ElectionModel(snapshot, nodes);
        bgp = new BgpModel(snapshot, nodes, election);
        aggregates = new AggregateRoutes(snapshot, bgp, election);
        networks = new ClientNetworks(snapshot);
        metalLbNodes = snapshot.metalLbNodes();
        invalidPoolFix =
                InvalidPoolAdvice.fix(snapshot) + ". To list the pools, run " + kubectl(SuggestedCommand.LIST_POOLS);
    }

    /** Runs a part of a check. If the part defers a verdict, returns false and leaves the check undecided. */
    boolean decide(Check check, Runnable part) {
        int before = deferrals;
        part.run();
        if (deferrals > before) {
            undecided.add(check);
        }
        return deferrals == before;
    }

    /** Records that a possible fault is not reported because it may still end. Call it within {@link #decide}. */
    void defer() {
        deferrals++;
    }

    /** Returns whether a possible fault has lasted for this long, and defers the verdict if it has not. */
    boolean hasLasted(Instant since, Duration gracePeriod) {
        boolean hasLasted = snapshot.hasElapsed(since, gracePeriod);
        if (!hasLasted) {
            defer();
        }
        return hasLasted;
    }

    /** Returns whether a speaker's restart may explain a missing report, and defers the verdict if it may. */
    boolean awaitsRestart() {
        if (nodes.isAnyRestarting()) {
            defer();
        }
        return nodes.isAnyRestarting();
    }

    /** As {@link #hasLasted}, for a condition whose start is not known. It counts from its first observation. */
    boolean hasPersisted(Object condition) {
        Instant since = previous.getOrDefault(condition, snapshot.time());
        observedSince.put(condition, since);
        return hasLasted(since, Diagnosis.GRACE_PERIOD);
    }

    void add(Cause cause) {
        builder(ValuesAdvice.addTo(cause, snapshot));
    }

    /** Adds a cause that concerns several nodes, so that each of them shows it. */
    void addOn(Collection<String> names, Cause cause) {
        add(cause);
        names.forEach(name ->
                problemsByNode.computeIfAbsent(name, _ -> new HashSet<>()).add(cause.id()));
    }

    /** Adds a cause that affects the Services which match {@code subject}; see {@link #causesFor}. */
    void addFor(String subject, Cause cause) {
        add(cause);
        bySubject.computeIfAbsent(subject, _ -> new ArrayList<>(1)).add(cause);
    }

    /** Returns the causes whose subject is the Service's name, one of its IPs, or its pool and IP family. */
    List<Cause> causesFor(ServiceInfo service) {
        if (bySubject.isEmpty()) {
            return List.of();
        }
        Stream<String> ofAddresses = service.addresses().stream()
                .flatMap(ip -> Stream.of(ip, ProblemFormats.formatPoolFamily(service.pool(), ip.contains(":"))));
        return Stream.concat(Stream.of(service.key().toString()), ofAddresses)
                .flatMap(subject -> bySubject.getOrDefault(subject, List.of()).stream())
                .toList();
    }

    Optional<Cause> reported(ServiceInfo service, ProblemCode code) {
        return causesFor(service).stream().filter(one -> one.code() == code).findFirst();
    }

    /** Links a Service to its causes. If the Service is down, the first cause is the reason. */
    void link(ServiceStatus status) {
        for (int i = 0; i < status.causes().size(); i++) {
            builder(status.causes().get(i)).link(status, status.causes().get(i), i == 0 && status.isBlocked());
        }
    }

    private ProblemBuilder builder(Cause cause) {
        ProblemBuilder builder = builders.computeIfAbsent(cause.id(), _ -> new ProblemBuilder(cause));
        builder.level = builder.level.worse(cause.level());
        return builder;
    }

    /** Returns the problems and the notes, worst first. A cause that is only unknown is neither. */
    List<Problem> findings() {
        return builders.values().stream()
                .filter(builder -> builder.level != Level.UNKNOWN)
                .map(ProblemBuilder::build)
                .sorted(Comparator.comparing(Problem::level)
                        .thenComparingInt(Problem::serviceCount)
                        .reversed()
                        .thenComparing(Problem::id))
                .toList();
    }

    /** Formats a kubectl command in the controller's namespace, between backticks. */
    String kubectl(SuggestedCommand command, String... arguments) {
        return command.format(Stream.concat(Stream.of(snapshot.installation().namespace()), Stream.of(arguments))
                .toArray(String[]::new));
    }

    private static final class ProblemBuilder {
        private final List<String> services = new ArrayList<>();
        private Cause example;
        private Level level = Level.OK;
        private @Nullable ServiceKey last;
        private int affected;
        private int blocked;
        private String outcome = "";
        private boolean textsDiffer;

        ProblemBuilder(Cause cause) {
            example = cause;
        }

        void link(ServiceStatus status, Cause cause, boolean isReason) {
            if (status.service().key().equals(last)) {
                return; // both IPs of a dual-stack Service have the same problem
            }
            last = status.service().key();
            affected++;
            textsDiffer |= !cause.text().equals(example.text());
            // The example follows the number of Services that are down, so it must be one of them.
            if (isReason && blocked == 0 && affected > 1 && !SplitCheck.hasRemark(example)) {
                example = cause;
            }
            blocked += isReason ? 1 : 0;
            // Keep the remark about a split if any Service in the group has it.
            if (SplitCheck.hasRemark(cause) && !SplitCheck.hasRemark(example)) {
                example = cause;
            }
            if (isReason && (SplitCheck.hasRemark(cause) || !SplitCheck.hasRemark(example))) {
                outcome = switch (status.state()) {
                    case WAITING -> " pending";
                    case UNKNOWN -> " in an unknown state";
                    case SILENT, ANNOUNCED -> status.isPartlyAnnounced() ? " not fully announced" : " not announced";
                };
            }
            if (services.size() < MAX_NAMED_SERVICES) {
                services.add(last.toString());
            }
        }

        Problem build() {
            boolean isExample = textsDiffer && affected > 1;
            String impact = blocked > 0
                    ? Phrases.count(blocked, "Service is", "Services are") + outcome
                    : isExample ? Phrases.count(affected, "Service") + " are affected" : "";
            String text = impact.isEmpty()
                    ? example.text()
                    : impact + (isExample ? ". For example: " : ": ") + example.text();
            ProblemCode code = example.code();
            return new Problem(
                    example.id(),
                    level,
                    example.about(),
                    example.title(),
                    text,
                    isExample ? (example.remedy() + OWN_CAUSES_HINT).strip() : example.remedy(),
                    code,
                    example.value(),
                    affected,
                    List.copyOf(services),
                    "troubleshooting/problems.md#" + code);
        }
    }
}
