package dev.metallbj.controller.status.render;

import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.status.check.Diagnosis;
import dev.metallbj.controller.status.check.ServiceStatus;
import dev.metallbj.controller.status.check.ServiceStatus.State;
import dev.metallbj.controller.status.problem.Level;
import dev.metallbj.controller.status.problem.ObjectName;
import dev.metallbj.controller.status.problem.Phrases;
import dev.metallbj.controller.status.problem.Problem;
import dev.metallbj.controller.status.problem.ProblemCode;
import dev.metallbj.controller.status.render.Details.Fact;
import dev.metallbj.controller.status.row.MoveRow;
import dev.metallbj.controller.status.row.NodeRow;
import dev.metallbj.controller.status.row.ServiceRow;
import dev.metallbj.controller.status.snapshot.BgpState.Route;
import dev.metallbj.controller.status.snapshot.ClusterSnapshot;
import dev.metallbj.controller.status.snapshot.ClusterSnapshot.NodeInfo;
import dev.metallbj.controller.status.snapshot.EventInfo;
import dev.metallbj.controller.status.snapshot.ServiceInfo;
import dev.metallbj.controller.status.snapshot.SpeakerReport.Link;
import dev.metallbj.controller.status.snapshot.UnmanagedService;
import dev.metallbj.election.Endpoints;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The commands {@code why} and {@code who}, and the details view of a node. */
public final class DetailsCommands {
    private static final int MAX_EVENTS = 50;
    private static final int MAX_OTHER_PROBLEMS = 5;

    private DetailsCommands() {}

    /** The data of {@code who}. */
    public record Who(String address, String text, List<Holder> services, List<Problem> problems) {}

    /** A Service that has the IP. {@code node} is empty unless it is announced in layer 2 mode. */
    public record Holder(String service, String node, List<Link> links, Optional<Instant> since, List<Route> routes) {}

    /** @param events the Service's Events, newest first */
    public static Response why(Diagnosis diagnosis, ServiceKey key, List<EventInfo> events) throws RequestException {
        ServiceStatus status = requireService(diagnosis, key);
        ServiceRow row = ServiceRow.of(status);
        PlacementExplanation placement = new PlacementExplanation(diagnosis, status);
        Optional<Endpoints> endpoints =
                Optional.ofNullable(diagnosis.snapshot().endpoints().get(key));
        List<String> endpointNodes = endpoints.stream()
                .flatMap(known -> known.readyNodes().stream())
                .sorted()
                .toList();
        List<Problem> problems = diagnosis.problemsOf(status);
        List<Fact> facts = new ArrayList<>();
        add(facts, "IPs", String.join(", ", row.addresses()));
        add(facts, "Ports", String.join(", ", row.ports()));
        add(facts, "Pool", row.pool());
        add(facts, "Node", row.node());
        add(
                facts,
                "Interfaces",
                row.node().isEmpty() ? "" : row.links().isEmpty() ? "all" : String.join(", ", row.links()));
        add(
                facts,
                "MAC",
                Phrases.list(links(diagnosis, row).stream().map(Link::mac).toList()));
        add(facts, "Since", row.since().map(Instant::toString).orElse(""));
        for (String peer : row.peers()) {
            add(
                    facts,
                    "BGP to " + peer,
                    "from "
                            + Phrases.list(status.routes().stream()
                                    .filter(route -> route.peers().contains(peer))
                                    .map(Route::node)
                                    .toList()));
        }
        add(facts, "Home", diagnosis.bgp().isOnlyProtocol(status.service()) ? "" : row.home());
        add(facts, "externalTrafficPolicy", status.service().isLocal() ? "Local" : "Cluster");
        add(
                facts,
                "Ready endpoints",
                endpoints
                        .map(known -> !known.anyServing()
                                ? "none"
                                : endpointNodes.isEmpty() ? "on no known node" : "on " + Phrases.list(endpointNodes))
                        .orElse("unknown"));
        Details details = new Details(
                ObjectName.service(key),
                row.level(),
                row.name() + " " + predicate(status) + ".",
                row.text(),
                row.remedy(),
                facts,
                placement.rules(),
                placement.alternatives(),
                events(events),
                MoveRow.all(diagnosis.snapshot(), events),
                problems,
                otherProblems(diagnosis, problems),
                hint(status),
                Optional.of(row),
                Optional.empty(),
                placement.eligibleNodes(),
                endpointNodes);
        return details.respond(isFailure(status), diagnosis.snapshot().time());
    }

    /** Explains a Service that this installation ignores. */
    public static Response whyIgnored(ClusterSnapshot snapshot, UnmanagedService service) {
        boolean isLoadBalancer = service.type().equals("LoadBalancer");
        String own = snapshot.installation().loadBalancerClass();
        String text = isLoadBalancer
                ? "The Service has " + describeClass(service.loadBalancerClass())
                        + ", but the installation in namespace "
                        + snapshot.installation().namespace() + " manages only Services with " + describeClass(own)
                        + "."
                : "The Service has type " + service.type()
                        + ", and only Services of type LoadBalancer get an external IP.";
        String remedy = isLoadBalancer
                ? "Recreate the Service with " + describeClass(own)
                        + ", or check the load balancer that should manage it."
                : "To expose it, set spec.type to LoadBalancer.";
        List<Fact> facts = new ArrayList<>();
        add(facts, "Type", service.type());
        add(facts, "loadBalancerClass", service.loadBalancerClass());
        return new Details(
                        ObjectName.service(service.key()),
                        Level.UNKNOWN,
                        service.key() + " is not managed by this installation.",
                        text,
                        remedy,
                        facts,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        "",
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        List.of())
                .respond(true, snapshot.time());
    }

    private static String describeClass(String name) {
        return name.isEmpty() ? "no loadBalancerClass" : "loadBalancerClass \"" + name + "\"";
    }

    public static Response node(Diagnosis diagnosis, String name) throws RequestException {
        requireNode(diagnosis, name);
        NodeRow row = NodeRow.all(diagnosis).stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow();
        List<Problem> problems = diagnosis.problems().stream()
                .filter(problem -> row.problems().contains(problem.id()))
                .toList();
        List<Fact> facts = new ArrayList<>();
        add(facts, "Node IPs", String.join(", ", row.ips()));
        row.speaker().ifPresent(speaker -> {
            add(facts, "Speaker", speaker.pod() + (speaker.ready() ? "" : ", not ready"));
            add(facts, "Version", speaker.version());
        });
        row.links().forEach(link -> add(facts, link.name(), link.mac() + (link.up() ? "" : ", down")));
        row.sessions()
                .forEach(session -> add(
                        facts,
                        "BGP to " + session.peer(),
                        Stream.of(
                                        session.router(),
                                        session.state(),
                                        session.bfd().isEmpty() ? "" : "BFD " + session.bfd(),
                                        session.isUp() ? Phrases.count(session.routes(), "route") : session.reason())
                                .filter(part -> !part.isEmpty())
                                .collect(Collectors.joining(", "))));
        List<EventInfo> events = diagnosis.snapshot().onDemand().events();
        return new Details(
                        ObjectName.node(name),
                        row.level(),
                        name + " announces " + (row.addresses() == 0 ? "no IPs" : Phrases.count(row.addresses(), "IP"))
                                + ".",
                        problems.isEmpty() ? row.text() : problems.getFirst().text(),
                        problems.isEmpty() ? "" : problems.getFirst().remedy(),
                        facts,
                        List.of(),
                        List.of(),
                        events(events.stream()
                                .filter(event -> event.kind().equals("Node")
                                        && event.object().equals(name))
                                .toList()),
                        MoveRow.all(diagnosis.snapshot(), events).stream()
                                .filter(move ->
                                        move.to().equals(name) || move.from().equals(name))
                                .limit(MAX_EVENTS)
                                .toList(),
                        problems,
                        List.of(),
                        "",
                        Optional.empty(),
                        Optional.of(row),
                        List.of(),
                        List.of())
                .respond(row.level() == Level.ERROR, diagnosis.snapshot().time());
    }

    public static Response who(Diagnosis diagnosis, IpAddress ip) {
        List<ServiceStatus> services = diagnosis.services().stream()
                .filter(status -> status.service().ips().contains(ip))
                .toList();
        if (services.isEmpty()) {
            String text = describeUnassigned(diagnosis.snapshot(), ip);
            return new Response(
                    true,
                    new Who(ip.toString(), text, List.of(), List.of()),
                    List.of(new Block.Line(Level.WARNING, text)));
        }
        List<Holder> holders = services.stream()
                .map(status -> {
                    ServiceRow row = ServiceRow.of(status);
                    return new Holder(row.name(), row.node(), links(diagnosis, row), row.since(), status.routes());
                })
                .toList();
        // A shared IP is reachable if any of its Services is announced.
        ServiceStatus first = services.stream()
                .filter(status -> status.state() == State.ANNOUNCED)
                .findFirst()
                .orElse(services.getFirst());
        List<Problem> problems = services.stream()
                .flatMap(status -> diagnosis.problemsOf(status).stream())
                .distinct()
                .toList();
        String text = ip + " " + predicate(first) + ".";
        return new Response(
                isFailure(first),
                new Who(ip.toString(), text, holders, problems),
                List.of(
                        new Block.Line(first.level(), text),
                        new Block.Problems("", problems),
                        Block.Table.of(
                                "SERVICE,NODE,INTERFACE,MAC,SINCE",
                                holders.stream()
                                        .filter(holder -> !holder.node().isEmpty()
                                                || holder.routes().isEmpty())
                                        .toList(),
                                holder -> List.of(
                                        holder.service(),
                                        holder.node(),
                                        String.join(
                                                ",",
                                                holder.links().stream()
                                                        .map(Link::name)
                                                        .toList()),
                                        String.join(
                                                ",",
                                                holder.links().stream()
                                                        .map(Link::mac)
                                                        .toList()),
                                        holder.since()
                                                .map(since -> TextPrinter.age(
                                                        since,
                                                        diagnosis.snapshot().time()))
                                                .orElse(""))),
                        Block.Table.of(
                                "SERVICE,NODE,BGP PEERS",
                                holders.stream()
                                        .flatMap(holder -> holder.routes().stream()
                                                .map(route -> List.of(
                                                        holder.service(),
                                                        route.node(),
                                                        String.join(",", route.peers()))))
                                        .toList(),
                                cells -> cells),
                        new Block.Plain(hint(first).isEmpty() ? List.of() : List.of("", hint(first)))));
    }

    /** Returns the first Service that has the IP. */
    public static ServiceKey requireServiceWith(ClusterSnapshot snapshot, IpAddress ip) throws RequestException {
        return snapshot.services().stream()
                .filter(service -> service.ips().contains(ip))
                .map(ServiceInfo::key)
                .findFirst()
                .orElseThrow(() -> RequestException.notFound(describeUnassigned(snapshot, ip)));
    }

    static ServiceStatus requireService(Diagnosis diagnosis, ServiceKey key) throws RequestException {
        return diagnosis.service(key).orElseThrow(() -> {
            List<String> similar = diagnosis.snapshot().services().stream()
                    .map(ServiceInfo::key)
                    .filter(other -> other.name().equals(key.name()))
                    .map(ServiceKey::toString)
                    .toList();
            return RequestException.notFound("LoadBalancer Service " + key + " not found"
                    + (similar.isEmpty() ? "" : "; did you mean " + Phrases.list(similar) + "?"));
        });
    }

    static void requireNode(Diagnosis diagnosis, String name) throws RequestException {
        if (!diagnosis.snapshot().nodes().containsKey(name)) {
            throw RequestException.notFound(
                    "node", name, diagnosis.snapshot().nodes().keySet());
        }
    }

    private static String describeUnassigned(ClusterSnapshot snapshot, IpAddress ip) {
        return "No Service has " + ip + ": "
                + snapshot.nodes().values().stream()
                        .filter(node -> node.addresses().contains(ip))
                        .map(NodeInfo::name)
                        .findFirst()
                        .map(node -> "it is an address of node " + node + ".")
                        .or(() ->
                                snapshot.config().poolOf(ip).map(pool -> "it is free in pool \"" + pool.name() + "\"."))
                        .orElse("it is in no pool.");
    }

    private static boolean isFailure(ServiceStatus status) {
        return status.state() != State.ANNOUNCED || status.level() == Level.ERROR;
    }

    private static String predicate(ServiceStatus status) {
        String layer2 = "announced by " + status.node();
        String bgp = "advertised over BGP from " + Phrases.list(status.routingNodes());
        return switch (status.state()) {
            case ANNOUNCED ->
                "is " + (status.routes().isEmpty() ? layer2 : status.node().isEmpty() ? bgp : layer2 + ", and " + bgp);
            case WAITING -> "is pending";
            case SILENT -> "is not announced";
            case UNKNOWN -> "has an unknown state: the controller has not seen a speaker's report on it";
        };
    }

    private static String hint(ServiceStatus status) {
        if (isFailure(status) || status.service().ports().isEmpty()) {
            return "";
        }
        String tool = status.node().isEmpty()
                ? ""
                : status.service().addresses().getFirst().contains(":") ? "with ndisc6 or " : "with arping or ";
        return "ping does not work for Service IPs; test " + tool + "on port "
                + status.service().ports().getFirst().replace("/TCP", "") + ".";
    }

    private static List<Problem> otherProblems(Diagnosis diagnosis, List<Problem> own) {
        return diagnosis.problems().stream()
                .filter(problem -> (problem.serviceCount() == 0 || problem.code() == ProblemCode.NODE_DOWN)
                        && !own.contains(problem))
                .limit(MAX_OTHER_PROBLEMS)
                .toList();
    }

    private static List<Link> links(Diagnosis diagnosis, ServiceRow row) {
        return diagnosis.snapshot().links(row.node()).stream()
                .filter(link -> row.links().isEmpty() || row.links().contains(link.name()))
                .toList();
    }

    private static List<Details.Event> events(List<EventInfo> events) {
        return events.stream()
                .limit(MAX_EVENTS)
                .map(event -> new Details.Event(
                        event.time(), event.isWarning() ? Level.WARNING : Level.OK, event.reason(), event.message()))
                .toList();
    }

    private static void add(List<Fact> facts, String name, String value) {
        if (!value.isEmpty()) {
            facts.add(new Fact(name, value));
        }
    }
}
