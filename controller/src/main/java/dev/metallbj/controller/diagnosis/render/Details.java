package dev.metallbj.controller.diagnosis.render;

import dev.metallbj.controller.diagnosis.check.ServiceStatus;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.problem.ObjectName;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.problem.Problem;
import dev.metallbj.controller.diagnosis.row.MoveRow;
import dev.metallbj.controller.diagnosis.row.NodeRow;
import dev.metallbj.controller.diagnosis.row.ServiceRow;
import dev.metallbj.controller.diagnosis.snapshot.EventInfo;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The details view of a Service or a node, and the data of {@code why}. The public fields are the JSON fields. */
final class Details {
    /** The limit of the Events and of the other nodes. A cluster may have a thousand nodes. */
    static final int MAX_ENTRIES = 50;

    /** A labeled value for display. Scripts should read {@link #service} or {@link #node} instead. */
    record Fact(String name, String value) {}

    /** A node that was not chosen, with the reason. */
    record Alternative(String node, String text) {}

    record Event(Instant time, Level level, String reason, String text) {}

    public final ObjectName about;
    public final Level level;
    public final String title;
    public String text = "";
    public String remedy = "";
    public final List<Fact> facts = new ArrayList<>();
    public final List<String> rules = new ArrayList<>();
    public final List<Alternative> others = new ArrayList<>();
    public final List<Event> events = new ArrayList<>();
    public List<MoveRow> moves = List.of();
    public List<Problem> problems = List.of();
    public List<Problem> notes = List.of();
    public List<Problem> otherProblems = List.of();
    public String hint = "";
    public @Nullable ServiceRow service;
    public @Nullable NodeRow node;
    public List<String> eligibleNodes = List.of();
    public List<String> endpointNodes = List.of();

    Details(ObjectName about, Level level, String title) {
        this.about = about;
        this.level = level;
        this.title = title;
    }

    void addFact(String name, String value) {
        if (!value.isEmpty()) {
            facts.add(new Fact(name, value));
        }
    }

    void addAlternative(String name, String reason) {
        if (others.size() < MAX_ENTRIES) {
            others.add(new Alternative(name, reason + "."));
        }
    }

    /** Adds the object's own Events, which must be sorted newest first. */
    void addEvents(List<EventInfo> all) {
        for (EventInfo event : all) {
            if (about.equals(new ObjectName(event.kind(), event.object())) && events.size() < MAX_ENTRIES) {
                Level type = event.isWarning() ? Level.WARNING : Level.OK;
                events.add(new Event(event.time(), type, event.reason(), event.message()));
            }
        }
    }

    Response respond(boolean isFailure, Instant now) {
        return new Response(isFailure, this, out -> {
            // An error that leaves a Service announced, such as an IP conflict, must be the first line.
            boolean isErrorFirst =
                    level == Level.ERROR && service != null && service.state() == ServiceStatus.State.ANNOUNCED;
            out.problems(isErrorFirst ? problems : List.of());
            out.line(level, title);
            out.problems(isErrorFirst ? List.of() : problems);
            out.problems(notes);
            if (Stream.concat(problems.stream(), notes.stream())
                    .noneMatch(problem -> problem.text().contains(text))) {
                out.paragraph((text + " " + remedy).strip());
            }
            out.section("Details", facts, fact -> fact.name + ": " + fact.value);
            out.section("Placement", rules, rule -> rule);
            out.section("Other nodes", others, other -> other.node + ": " + other.text);
            out.section("Events", events, one -> Phrases.age(one.time, now) + " ago: " + one.reason + ": " + one.text);
            out.paragraph(otherProblems.isEmpty() ? "" : "Other problems");
            out.problems(otherProblems);
            out.paragraph(hint);
        });
    }
}
