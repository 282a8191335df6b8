package dev.metallbj.runtime.report;

import dev.metallbj.crd.ConfigurationState;
import dev.metallbj.crd.ConfigurationState.Condition;
import dev.metallbj.crd.ConfigurationState.ConditionStatus;
import dev.metallbj.text.Unseen;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What only a node can see, as its speaker says it in the conditions of its ConfigurationState (behaviour 1.4): a condition for the version, one for the
 * links, and one for each kind of problem while there is any. All of them are True: MetalLB takes a False one for a configuration that cannot be used. Pure.
 *
 * @param version of the speaker; empty = not said
 * @param links on which it may announce, or could if they were up
 * @param problems that are there at present
 */
public record NodeReport(String version, List<Link> links, List<Problem> problems) {
    /** Nothing is said, as by a speaker of another version. */
    public static final NodeReport NONE = new NodeReport("", List.of(), List.of());

    private static final String VERSION_TYPE = "speakerVersion";
    private static final String LINKS_TYPE = "nodeLinks";
    private static final String REPORTED = "Reported";

    /** More than a node has that announces; a network plugin may make an interface for each Pod. */
    private static final int MOST_LINKS = 64;

    /** Of one kind: a node that is cut off misses all the others. */
    private static final int MOST_SUBJECTS = 20;

    private static final int MOST_CHARACTERS = 500;
    private static final String AFTER_SUBJECT = ": ";
    private static final String BEFORE_REMEDY = "\n  ";
    private static final Pattern LINK = Pattern.compile("(\\S+) ([0-9a-f:]{17}) (up|down)(?:, |$)");

    public NodeReport {
        links = List.copyOf(links);
        problems = List.copyOf(problems);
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
            all.add(new Statement(VERSION_TYPE, ConditionStatus.TRUE, REPORTED, bounded(version)));
        }
        if (!links.isEmpty()) {
            String names = String.join(
                    ", ", links.stream().limit(MOST_LINKS).map(Link::text).toList());
            all.add(new Statement(LINKS_TYPE, ConditionStatus.TRUE, REPORTED, names));
        }
        // In one order, whatever the order of finding: what is the same is not written again.
        Map<String, TreeMap<String, Problem>> kinds = new TreeMap<>();
        for (Problem one : problems) {
            kinds.computeIfAbsent(one.kind(), _ -> new TreeMap<>()).put(one.subject(), one);
        }
        kinds.forEach((kind, bySubject) -> all.add(statement(kind, bySubject.values())));
        return all;
    }

    private static Statement statement(String kind, Collection<Problem> some) {
        Problem first = some.iterator().next();
        List<String> lines = new ArrayList<>(
                some.stream().limit(MOST_SUBJECTS).map(Problem::line).toList());
        if (some.size() > MOST_SUBJECTS) {
            String more = (some.size() - MOST_SUBJECTS) + " more with the same problem";
            lines.add(new Problem(first.severity(), kind, "others", more, first.remedy()).line());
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
        for (Condition one : status == null ? List.<Condition>of() : status.conditions()) {
            if (one.status() != ConditionStatus.TRUE) {
                continue;
            }
            switch (one.type()) {
                case VERSION_TYPE -> version = one.message();
                case LINKS_TYPE -> links = links(one.message());
                default ->
                    Severity.of(one.reason())
                            .ifPresent(severity -> problems.addAll(problems(severity, one.type(), one.message())));
            }
        }
        return new NodeReport(version, links, problems);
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
        String shown = Unseen.escaped(text);
        if (shown.length() <= MOST_CHARACTERS) {
            return shown;
        }
        int end = MOST_CHARACTERS - 3;
        return shown.substring(0, Character.isHighSurrogate(shown.charAt(end - 1)) ? end - 1 : end) + "...";
    }
}
