package dev.metallbj.runtime.report;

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
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The facts that only a node's speaker knows, as conditions of its ConfigurationState (behaviour 1.4): the version, the
 * interfaces, the election inputs, and one condition per kind of problem. All conditions are True, because MetalLB treats
 * a False condition as an invalid configuration. Immutable.
 *
 * @param version the speaker's version; empty if not reported
 * @param links the interfaces that the speaker may announce on, whether up or down
 * @param problems the current problems
 * @param election empty for a speaker that does not report its election inputs
 */
public record NodeReport(String version, List<Link> links, List<Problem> problems, Optional<ElectionReport> election) {
    /** An empty report, as from a MetalLB speaker. */
    public static final NodeReport NONE = new NodeReport("", List.of(), List.of());

    private static final String VERSION_TYPE = "speakerVersion";
    private static final String LINKS_TYPE = "nodeLinks";
    private static final String REPORTED = "Reported";

    /** More than a node has that announces; a network plugin may make an interface for each Pod. */
    private static final int MOST_LINKS = 64;

    /** Of one kind: a node that is cut off misses all the others. */
    private static final int MOST_SUBJECTS = 20;

    /** Suffix of the condition that lists the subjects beyond {@link #MOST_SUBJECTS}, without their messages. */
    private static final String SUBJECTS_SUFFIX = "Subjects";

    private static final int MAX_SUBJECTS_LENGTH = 32_000;
    private static final String OTHERS = "others";
    private static final int MOST_CHARACTERS = 500;
    private static final String AFTER_SUBJECT = ": ";
    private static final String BEFORE_REMEDY = "\n  ";
    private static final Pattern LINK = Pattern.compile("(\\S+) ([0-9a-f:]{17}) (up|down)(?:, |$)");

    public NodeReport {
        links = List.copyOf(links);
        problems = List.copyOf(problems);
    }

    /** Creates a report without election inputs. */
    public NodeReport(String version, List<Link> links, List<Problem> problems) {
        this(version, links, problems, Optional.empty());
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

    /** How bad a problem is; its name is the reason of the condition. */
    public enum Severity {
        /** Nobody answers for some address, or two do, or it may be so at any moment. */
        ERROR("Error"),
        /** It costs reliability or time, or will when something else fails. */
        WARNING("Warning"),
        /** It may be meant. */
        HINT("Hint");

        private final String reason;

        Severity(String reason) {
            this.reason = reason;
        }

        private static Optional<Severity> of(String reason) {
            for (Severity one : values()) {
                if (one.reason.equals(reason)) {
                    return Optional.of(one);
                }
            }
            return Optional.empty();
        }
    }

    /**
     * Something that is wrong at this node.
     *
     * @param kind one word in camel case, the same as in Events where there is one: {@code GossipUdpBlocked}; all of a kind are equally bad
     * @param subject what it is about, such as another node, an interface or an address; one kind and subject are one problem
     * @param text what is wrong, for a person; without numbers that change while it lasts, since each change is written
     * @param remedy what helps
     */
    public record Problem(Severity severity, String kind, String subject, String text, String remedy) {
        private String line() {
            return bounded(subject) + AFTER_SUBJECT + bounded(text) + BEFORE_REMEDY + bounded(remedy);
        }
    }

    /** What there is to write. */
    List<Statement> statements() {
        List<Statement> all = new ArrayList<>();
        if (!version.isEmpty()) {
            all.add(reported(VERSION_TYPE, bounded(version)));
        }
        if (!links.isEmpty()) {
            String names = String.join(
                    ", ", links.stream().limit(MOST_LINKS).map(Link::text).toList());
            all.add(reported(LINKS_TYPE, names));
        }
        election.ifPresent(report -> all.addAll(report.statements()));
        // In one order, whatever the order of finding: what is the same is not written again.
        Map<String, TreeMap<String, Problem>> kinds = new TreeMap<>();
        for (Problem one : problems) {
            kinds.computeIfAbsent(one.kind(), _ -> new TreeMap<>()).put(one.subject(), one);
        }
        kinds.forEach((kind, bySubject) -> {
            all.add(statement(kind, bySubject.values()));
            String rest = bySubject.keySet().stream()
                    .skip(MOST_SUBJECTS)
                    .map(NodeReport::bounded)
                    .collect(Collectors.joining("\n"));
            if (!rest.isEmpty() && rest.length() <= MAX_SUBJECTS_LENGTH) {
                all.add(reported(kind + SUBJECTS_SUFFIX, rest));
            }
        });
        return all;
    }

    static Statement reported(String type, String message) {
        return new Statement(type, ConditionStatus.TRUE, REPORTED, message);
    }

    private static Statement statement(String kind, Collection<Problem> some) {
        Problem first = some.iterator().next();
        List<String> lines = new ArrayList<>(
                some.stream().limit(MOST_SUBJECTS).map(Problem::line).toList());
        if (some.size() > MOST_SUBJECTS) {
            String more = (some.size() - MOST_SUBJECTS) + " more with the same problem";
            lines.add(new Problem(first.severity(), kind, OTHERS, more, first.remedy()).line());
        }
        return new Statement(kind, ConditionStatus.TRUE, first.severity().reason, String.join("\n", lines));
    }

    /**
     * Reads what a speaker has written. Conditions of others are passed over, and so is what is not understood.
     *
     * @param status null = there is none yet
     */
    public static NodeReport of(ConfigurationState.@Nullable Status status) {
        String version = "";
        List<Link> links = List.of();
        List<Problem> problems = new ArrayList<>();
        Map<String, String> messages = new HashMap<>();
        for (Condition one : status == null ? List.<Condition>of() : status.conditions()) {
            if (one.status() != ConditionStatus.TRUE) {
                continue;
            }
            messages.put(one.type(), one.message());
            switch (one.type()) {
                case VERSION_TYPE -> version = one.message();
                case LINKS_TYPE -> links = links(one.message());
                default ->
                    Severity.of(one.reason())
                            .ifPresent(severity -> problems.addAll(problems(severity, one.type(), one.message())));
            }
        }
        return new NodeReport(
                version,
                links,
                problems.stream().flatMap(problem -> expand(problem, messages)).toList(),
                ElectionReport.parse(messages));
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
        Matcher each = LINK.matcher(message);
        while (each.find()) {
            links.add(new Link(each.group(1), each.group(2), each.group(3).equals("up")));
        }
        return links;
    }

    private static List<Problem> problems(Severity severity, String kind, String message) {
        List<Problem> problems = new ArrayList<>();
        for (String one : message.split("\n(?! )", -1)) {
            int text = one.indexOf(AFTER_SUBJECT);
            int remedy = one.indexOf(BEFORE_REMEDY);
            if (text > 0 && remedy > text) {
                problems.add(new Problem(
                        severity,
                        kind,
                        one.substring(0, text),
                        one.substring(text + AFTER_SUBJECT.length(), remedy),
                        one.substring(remedy + BEFORE_REMEDY.length())));
            }
        }
        return problems;
    }

    /** One line that fits: a condition's message holds {@value #MOST_SUBJECTS} problems of this length. */
    private static String bounded(String text) {
        return Truncation.escapeAndTruncate(text, MOST_CHARACTERS);
    }
}
