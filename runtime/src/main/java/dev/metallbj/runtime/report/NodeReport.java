package dev.metallbj.runtime.report;

import dev.metallbj.config.IpAddress;
import dev.metallbj.crd.ConfigurationState;
import dev.metallbj.crd.ConfigurationState.Condition;
import dev.metallbj.crd.ConfigurationState.ConditionStatus;
import dev.metallbj.text.Truncation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The facts that only a node's speaker knows, as conditions of its ConfigurationState (behaviour 1.4): the version, the
 * interfaces and their subnets, the election inputs, and one condition per kind of problem. All conditions are True, because MetalLB
 * treats a False condition as an invalid configuration. Immutable.
 *
 * @param version the speaker's version; empty if not reported
 * @param links the interfaces that the speaker may announce on, whether up or down
 * @param election empty for a speaker that does not report its election inputs
 * @param gateways the next hops of the node's default routes
 */
public record NodeReport(
        String version,
        List<Link> links,
        List<Problem> problems,
        Optional<ElectionReport> election,
        InterfaceSubnets subnets,
        Set<IpAddress> gateways) {
    /** An empty report, as from a MetalLB speaker. */
    public static final NodeReport NONE = new NodeReport("", List.of(), List.of());

    private static final String VERSION_TYPE = "speakerVersion";
    private static final String LINKS_TYPE = "nodeLinks";
    private static final String GATEWAYS_TYPE = "defaultGateways";
    private static final String REPORTED = "Reported";

    /** No node announces on this many interfaces, but a network plugin may create one for each Pod. */
    private static final int MAX_LINKS = 64;

    /** Applies to each kind of problem. An isolated node has one problem for every other node. */
    private static final int MAX_SUBJECTS = 20;

    /** Suffix of the condition that lists the subjects beyond {@link #MAX_SUBJECTS}, without their messages. */
    private static final String SUBJECTS_SUFFIX = "Subjects";

    private static final int MAX_SUBJECTS_LENGTH = 32_000;
    private static final String OTHERS = "others";
    private static final int MAX_TEXT_LENGTH = 500;
    private static final String SUBJECT_SEPARATOR = ": ";
    private static final String REMEDY_SEPARATOR = "\n  ";
    private static final Pattern LINK = Pattern.compile("(\\S+) ([0-9a-f:]{17}) (up|down)(?:, |$)");

    public NodeReport {
        links = List.copyOf(links);
        problems = List.copyOf(problems);
        gateways = Set.copyOf(gateways);
    }

    /** Creates a report without election inputs, subnets and gateways. */
    public NodeReport(String version, List<Link> links, List<Problem> problems) {
        this(version, links, problems, Optional.empty(), InterfaceSubnets.NONE, Set.of());
    }

    /**
     * A network interface.
     *
     * @param mac six groups of two hexadecimal digits with colons, in lower case
     * @param up whether frames can pass
     */
    public record Link(String name, String mac, boolean up) {
        private String text() {
            return name + " " + mac + (up ? " up" : " down");
        }
    }

    /** The severity of a problem, which is the reason of its condition. */
    public enum Severity {
        /** An IP is announced by no node or by two nodes, or that can happen at any moment. */
        ERROR("Error"),
        /** Reliability or failover time is worse than it should be, or will be after another failure. */
        WARNING("Warning"),
        /** The situation may be intentional. */
        HINT("Hint");

        private final String reason;

        Severity(String reason) {
            this.reason = reason;
        }

        private static Optional<Severity> of(String reason) {
            for (Severity severity : values()) {
                if (severity.reason.equals(reason)) {
                    return Optional.of(severity);
                }
            }
            return Optional.empty();
        }
    }

    /**
     * A problem on this node, which is identified by its kind and subject.
     *
     * @param kind a CamelCase word such as {@code GossipUdpBlocked}, which is also the reason of any related Event; all
     *     problems of one kind have the same severity
     * @param subject the affected node, interface or address
     * @param text the description; it must not contain changing numbers, because each change causes a write
     * @param remedy the suggested fix
     */
    public record Problem(Severity severity, String kind, String subject, String text, String remedy) {
        private String line() {
            return truncate(subject) + SUBJECT_SEPARATOR + truncate(text) + REMEDY_SEPARATOR + truncate(remedy);
        }
    }

    /** Returns the conditions to write. */
    List<DesiredCondition> statements() {
        List<DesiredCondition> all = new ArrayList<>();
        if (!version.isEmpty()) {
            all.add(reported(VERSION_TYPE, truncate(version)));
        }
        if (!links.isEmpty()) {
            String names = String.join(
                    ", ", links.stream().limit(MAX_LINKS).map(Link::text).toList());
            all.add(reported(LINKS_TYPE, names));
        }
        if (!subnets.byInterface().isEmpty()) {
            all.add(reported(InterfaceSubnets.TYPE, subnets.message()));
        }
        if (!gateways.isEmpty()) {
            all.add(reported(
                    GATEWAYS_TYPE,
                    gateways.stream()
                            .sorted()
                            .limit(MAX_LINKS)
                            .map(IpAddress::toString)
                            .collect(Collectors.joining(", "))));
        }
        election.ifPresent(report -> all.addAll(report.statements()));
        // Sort the problems, so that an unchanged report is not written again.
        Map<String, TreeMap<String, Problem>> kinds = new TreeMap<>();
        for (Problem problem : problems) {
            kinds.computeIfAbsent(problem.kind(), _ -> new TreeMap<>()).put(problem.subject(), problem);
        }
        kinds.forEach((kind, bySubject) -> {
            all.add(statement(kind, bySubject.values()));
            String rest = bySubject.keySet().stream()
                    .skip(MAX_SUBJECTS)
                    .map(NodeReport::truncate)
                    .collect(Collectors.joining("\n"));
            if (!rest.isEmpty() && rest.length() <= MAX_SUBJECTS_LENGTH) {
                all.add(reported(kind + SUBJECTS_SUFFIX, rest));
            }
        });
        return all;
    }

    static DesiredCondition reported(String type, String message) {
        return new DesiredCondition(type, ConditionStatus.TRUE, REPORTED, message);
    }

    private static DesiredCondition statement(String kind, Collection<Problem> sameKind) {
        Problem first = sameKind.iterator().next();
        List<String> lines = new ArrayList<>(
                sameKind.stream().limit(MAX_SUBJECTS).map(Problem::line).toList());
        if (sameKind.size() > MAX_SUBJECTS) {
            String more = (sameKind.size() - MAX_SUBJECTS) + " more with the same problem";
            lines.add(new Problem(first.severity(), kind, OTHERS, more, first.remedy()).line());
        }
        return new DesiredCondition(kind, ConditionStatus.TRUE, first.severity().reason, String.join("\n", lines));
    }

    /** Parses a speaker's status, which is null until it is first written. Unknown conditions are ignored. */
    public static NodeReport of(ConfigurationState.@Nullable Status status) {
        String version = "";
        List<Link> links = List.of();
        List<Problem> problems = new ArrayList<>();
        Map<String, String> messages = new HashMap<>();
        for (Condition entry : status == null ? List.<Condition>of() : status.conditions()) {
            if (entry.status() != ConditionStatus.TRUE) {
                continue;
            }
            messages.put(entry.type(), entry.message());
            switch (entry.type()) {
                case VERSION_TYPE -> version = entry.message();
                case LINKS_TYPE -> links = links(entry.message());
                default ->
                    Severity.of(entry.reason())
                            .ifPresent(severity -> problems.addAll(problems(severity, entry.type(), entry.message())));
            }
        }
        return new NodeReport(
                version,
                links,
                problems.stream().flatMap(problem -> expand(problem, messages)).toList(),
                ElectionReport.parse(messages),
                InterfaceSubnets.parse(messages.getOrDefault(InterfaceSubnets.TYPE, "")),
                gatewaysOf(status));
    }

    /** Parses only the default gateways of a speaker's status, which is null until it is first written. */
    public static Set<IpAddress> gatewaysOf(ConfigurationState.@Nullable Status status) {
        List<Condition> conditions = status == null ? List.of() : status.conditions();
        return conditions.stream()
                .filter(condition -> condition.type().equals(GATEWAYS_TYPE))
                .flatMap(condition -> Stream.of(condition.message().split(", ", -1)))
                .flatMap(text -> IpAddress.tryParse(text).stream())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Replaces the summary of the remaining subjects with one problem per subject. Their text is empty. */
    private static Stream<Problem> expand(Problem problem, Map<String, String> messages) {
        String subjects = messages.get(problem.kind() + SUBJECTS_SUFFIX);
        return subjects == null || !problem.subject().equals(OTHERS)
                ? Stream.of(problem)
                : subjects.lines()
                        .map(subject -> new Problem(problem.severity(), problem.kind(), subject, "", problem.remedy()));
    }

    private static List<Link> links(String message) {
        List<Link> links = new ArrayList<>();
        Matcher matcher = LINK.matcher(message);
        while (matcher.find()) {
            links.add(new Link(
                    matcher.group(1), matcher.group(2), matcher.group(3).equals("up")));
        }
        return links;
    }

    private static List<Problem> problems(Severity severity, String kind, String message) {
        List<Problem> problems = new ArrayList<>();
        for (String entry : message.split("\n(?! )", -1)) {
            int text = entry.indexOf(SUBJECT_SEPARATOR);
            int remedy = entry.indexOf(REMEDY_SEPARATOR);
            if (text > 0 && remedy > text) {
                problems.add(new Problem(
                        severity,
                        kind,
                        entry.substring(0, text),
                        entry.substring(text + SUBJECT_SEPARATOR.length(), remedy),
                        entry.substring(remedy + REMEDY_SEPARATOR.length())));
            }
        }
        return problems;
    }

    /** Escapes and truncates a string, so that {@value #MAX_SUBJECTS} problems fit into one condition. */
    private static String truncate(String text) {
        return Truncation.escapeAndTruncate(text, MAX_TEXT_LENGTH);
    }
}
