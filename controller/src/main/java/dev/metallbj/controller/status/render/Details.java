package dev.metallbj.controller.status.render;

import dev.metallbj.controller.status.check.ServiceStatus;
import dev.metallbj.controller.status.problem.Level;
import dev.metallbj.controller.status.problem.ObjectName;
import dev.metallbj.controller.status.problem.Problem;
import dev.metallbj.controller.status.row.MoveRow;
import dev.metallbj.controller.status.row.NodeRow;
import dev.metallbj.controller.status.row.ServiceRow;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The details view of a Service or a node, and the data of {@code why}. The component names are JSON fields.
 *
 * @param text the most important cause, if there is a problem
 * @param facts labeled values for display; scripts should read {@code service} or {@code node} instead
 * @param rules why the Service is on its node
 * @param others why it is not on each of the other nodes
 * @param problems the problems that affect the object
 * @param otherProblems the first few problems that affect no particular Service, and so may be related
 * @param hint how to test the Service; may be empty
 */
public record Details(
        ObjectName about,
        Level level,
        String title,
        String text,
        String remedy,
        List<Fact> facts,
        List<String> rules,
        List<Alternative> others,
        List<Event> events,
        List<MoveRow> moves,
        List<Problem> problems,
        List<Problem> otherProblems,
        String hint,
        Optional<ServiceRow> service,
        Optional<NodeRow> node,
        List<String> eligibleNodes,
        List<String> endpointNodes) {

    /** A labeled value. */
    public record Fact(String name, String value) {}

    /** A node that was not chosen, with the reason. */
    public record Alternative(String node, String text) {}

    /** An Event on the object. */
    public record Event(Instant time, Level level, String reason, String text) {}

    /** Renders the details as a response. An error that leaves a Service announced, such as an IP conflict, comes first. */
    Response respond(boolean isFailure, Instant now) {
        Block heading = new Block.Line(level, title);
        Block own = new Block.Problems("", problems);
        boolean isErrorFirst = level == Level.ERROR
                && service.filter(row -> row.state() == ServiceStatus.State.ANNOUNCED)
                        .isPresent();
        return new Response(
                isFailure,
                this,
                List.of(
                        isErrorFirst ? own : heading,
                        isErrorFirst ? heading : own,
                        new Block.Plain(ownText()),
                        new Block.Section(
                                "",
                                facts.stream()
                                        .map(fact -> fact.name() + ": " + fact.value())
                                        .toList()),
                        new Block.Section("Placement", rules),
                        new Block.Section(
                                "Other nodes",
                                others.stream()
                                        .map(other -> other.node() + ": " + other.text())
                                        .toList()),
                        new Block.Section(
                                "Events",
                                events.stream()
                                        .map(event -> TextPrinter.age(event.time(), now) + " ago: " + event.reason()
                                                + ": " + event.text())
                                        .toList()),
                        new Block.Problems("Other problems", otherProblems),
                        new Block.Plain(hint.isEmpty() ? List.of() : List.of("", hint))));
    }

    /** A problem quotes only one of its Services, so this Service's message is added if it differs. */
    private List<String> ownText() {
        if (problems.isEmpty()) {
            return Stream.of(text, remedy).filter(line -> !line.isEmpty()).toList();
        }
        return problems.stream().anyMatch(problem -> problem.text().contains(text))
                ? List.of()
                : List.of("This Service: " + text);
    }
}
