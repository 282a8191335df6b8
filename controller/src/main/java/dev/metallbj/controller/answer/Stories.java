package dev.metallbj.controller.answer;

import dev.metallbj.config.HomeNode;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.answer.Story.Event;
import dev.metallbj.controller.answer.Story.Fact;
import dev.metallbj.controller.answer.Story.Other;
import dev.metallbj.controller.overview.About;
import dev.metallbj.controller.overview.Level;
import dev.metallbj.controller.overview.Moves;
import dev.metallbj.controller.overview.Observed;
import dev.metallbj.controller.overview.Overview;
import dev.metallbj.controller.overview.ServiceRows;
import dev.metallbj.controller.overview.Words;
import dev.metallbj.controller.overview.bgp.Routing;
import dev.metallbj.controller.overview.election.Electorate;
import dev.metallbj.controller.overview.election.Grounds;
import dev.metallbj.controller.overview.row.Move;
import dev.metallbj.controller.overview.row.NodeRow;
import dev.metallbj.controller.overview.row.ServiceRow;
import dev.metallbj.controller.overview.seen.SeenEvent;
import dev.metallbj.controller.overview.seen.SeenNode;
import dev.metallbj.controller.overview.seen.SeenService;
import dev.metallbj.controller.overview.seen.SeenState;
import dev.metallbj.controller.overview.seen.SeenState.SeenProblem;
import dev.metallbj.controller.overview.seen.SeenState.Severity;
import dev.metallbj.election.Decision;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Tells all that is known about a Service, an address or a node. */
final class Stories {
    private static final int MOST_EVENTS = 50;

    private final Observed seen;
    private final ServiceRows rows;

    Stories(Observed seen) {
        this.seen = seen;
        this.rows = new ServiceRows(seen);
    }

    /** Of a Service whose endpoints have been read. */
    Story of(SeenService service) {
        ServiceRow row = row(service);
        Electorate electorate = Electorate.of(seen);
        Grounds grounds = new Grounds(List.of(), List.of());
        if (!row.node().isEmpty() && electorate.decide(service) instanceof Decision.Announce announce) {
            grounds = Grounds.of(service, row.node(), announce, electorate, seen);
        }
        Routing routing = new Routing(service, seen);
        grounds = grounds.and(routing.grounds());
        return new Story(
                About.service(service.key()),
                row.level(),
                title(row),
                row.text(),
                row.remedy(),
                facts(service, row, routing),
                grounds.rules(),
                grounds.others().stream()
                        .map(one -> new Other(one.node(), one.text()))
                        .toList(),
                events("Service", row.name()),
                moves(move -> move.service().equals(row.name())));
    }

    /** What is shown of a Service that there is. */
    ServiceRow row(SeenService service) {
        return rows.of(service);
    }

    private static String title(ServiceRow row) {
        return switch (row.state()) {
            case ANNOUNCED -> row.name() + " is " + ways(row) + ".";
            case WAITING -> row.name() + " waits for an address.";
            case SILENT -> "Nobody answers for " + row.name() + ".";
            case UNKNOWN -> row.name() + " has an address, and who answers is not known.";
        };
    }

    private static String ways(ServiceRow row) {
        String answered = "answered by " + row.node();
        String routed = "announced by BGP from " + Words.list(row.routedBy());
        if (row.routedBy().isEmpty()) {
            return answered;
        }
        return row.node().isEmpty() ? routed : answered + ", and " + routed;
    }

    private static List<Fact> facts(SeenService service, ServiceRow row, Routing routing) {
        List<Fact> facts = new ArrayList<>();
        add(facts, "Addresses", String.join(", ", row.addresses()));
        add(facts, "Pool", row.pool());
        add(facts, "Node", row.node());
        add(
                facts,
                "Interfaces",
                row.node().isEmpty() ? "" : row.links().isEmpty() ? "all" : String.join(", ", row.links()));
        add(facts, "Since", row.since().map(Object::toString).orElse(""));
        facts.addAll(BgpText.facts(routing.sent()));
        add(
                facts,
                "Home",
                routing.isBgpOnly() ? "" : service.home().map(HomeNode::name).orElse(""));
        add(facts, "externalTrafficPolicy", service.isLocal() ? "Local" : "Cluster");
        return facts;
    }

    private static void add(List<Fact> facts, String name, String value) {
        if (!value.isEmpty()) {
            facts.add(new Fact(name, value));
        }
    }

    private List<Event> events(String kind, String name) {
        return seen.events().stream()
                .filter(event -> event.kind().equals(kind) && event.object().equals(name))
                .limit(MOST_EVENTS)
                .map(Stories::event)
                .toList();
    }

    private static Event event(SeenEvent event) {
        return new Event(event.time(), event.isWarning() ? Level.WARNING : Level.OK, event.reason(), event.message());
    }

    private List<Move> moves(Predicate<Move> which) {
        return Moves.of(seen).stream().filter(which).limit(MOST_EVENTS).toList();
    }

    /** Of a node. */
    Story of(SeenNode node) {
        NodeRow row = Overview.of(seen, List.of()).nodes().stream()
                .filter(one -> one.name().equals(node.name()))
                .findFirst()
                .orElseThrow();
        Optional<SeenProblem> problem = Optional.ofNullable(seen.states().get(node.name()))
                .map(SeenState::problems)
                .flatMap(all -> all.stream()
                        .filter(one -> one.severity() != Severity.HINT)
                        .findFirst());
        List<Fact> facts = new ArrayList<>();
        add(
                facts,
                "Addresses of its own",
                String.join(
                        ", ", node.addresses().stream().map(IpAddress::toString).toList()));
        row.speaker().ifPresent(speaker -> {
            add(facts, "Speaker", speaker.pod() + (speaker.ready() ? "" : ", not ready"));
            add(facts, "Version", speaker.version());
        });
        row.links().forEach(link -> add(facts, link.name(), link.mac() + (link.up() ? "" : ", down")));
        row.sessions().forEach(session -> facts.add(BgpText.fact(session)));
        Level level = problem.map(one -> one.severity() == Severity.ERROR ? Level.ERROR : Level.WARNING)
                .orElse(Level.OK)
                .or(row.level());
        return new Story(
                About.node(node.name()),
                level,
                node.name()
                        + (row.addresses() > 0
                                ? " answers for " + Words.count(row.addresses(), "address", "addresses") + "."
                                : " answers for no address."),
                row.text().isEmpty() ? problem.map(SeenProblem::text).orElse("") : row.text(),
                row.text().isEmpty() ? problem.map(SeenProblem::remedy).orElse("") : "",
                facts,
                List.of(),
                List.of(),
                events("Node", node.name()),
                moves(move -> move.to().equals(node.name()) || move.from().equals(node.name())));
    }

    /** The Services that have this address, by their names. */
    List<SeenService> having(IpAddress address) {
        return seen.services().values().stream()
                .filter(service -> service.addresses().stream()
                        .anyMatch(text -> IpAddress.tryParse(text).equals(Optional.of(address))))
                .sorted(Comparator.comparing(SeenService::key))
                .toList();
    }

    /** What is known of an address that no Service has. */
    String ofFree(IpAddress address) {
        for (SeenNode node : seen.nodes().values()) {
            if (node.addresses().contains(address)) {
                return address + " is an address of the node " + node.name() + ", and no Service has it.";
            }
        }
        return seen.config()
                .poolOf(address)
                .map(Pool::name)
                .map(pool -> address + " is free: it is in the pool " + pool + ", and no Service has it.")
                .orElse(address + " is in no pool, and no Service has it.");
    }

    /** Finds a Service. */
    SeenService service(ServiceKey key) throws WrongQuestion {
        SeenService service = seen.services().get(key);
        if (service != null) {
            return service;
        }
        List<String> alike = seen.services().keySet().stream()
                .filter(other -> other.name().equals(key.name()))
                .map(ServiceKey::toString)
                .sorted()
                .toList();
        throw WrongQuestion.unknown("there is no Service " + key + " of type LoadBalancer that this installation serves"
                + (alike.isEmpty()
                        ? "; kubectl get services -A lists them"
                        : "; do you mean " + Words.list(alike) + "?"));
    }

    /** Finds a node. */
    SeenNode node(String name) throws WrongQuestion {
        SeenNode node = seen.nodes().get(name);
        if (node == null) {
            throw WrongQuestion.unknown("there is no node " + name + "; the nodes are "
                    + Words.list(seen.nodes().keySet().stream().sorted().toList()));
        }
        return node;
    }
}
