package dev.metallbj.controller.diagnosis.render;

import static java.util.Objects.requireNonNull;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.check.Diagnosis;
import dev.metallbj.controller.diagnosis.check.ServiceStatus;
import dev.metallbj.controller.diagnosis.check.ServiceStatus.State;
import dev.metallbj.controller.diagnosis.model.ClientNetworks;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.problem.ObjectName;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.problem.Problem;
import dev.metallbj.controller.diagnosis.problem.ProblemCode;
import dev.metallbj.controller.diagnosis.problem.SuggestedCommand;
import dev.metallbj.controller.diagnosis.row.MoveRow;
import dev.metallbj.controller.diagnosis.row.NodeRow;
import dev.metallbj.controller.diagnosis.row.ServiceRow;
import dev.metallbj.controller.diagnosis.snapshot.BgpState.Route;
import dev.metallbj.controller.diagnosis.snapshot.BgpState.Session;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot.NodeInfo;
import dev.metallbj.controller.diagnosis.snapshot.EventInfo;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import dev.metallbj.controller.diagnosis.snapshot.SpeakerReport.Link;
import dev.metallbj.controller.diagnosis.snapshot.UnmanagedService;
import dev.metallbj.election.Endpoints;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The commands {@code why} and {@code who}, and the details view of a node. */
public final class DetailsCommands {
    private static final int MAX_OTHER_PROBLEMS = 5;

    private DetailsCommands() {}

    record Who(String address, String text, List<Holder> services, List<Problem> problems) {}

    /** A Service that has the IP. {@code node} is empty unless it is announced in layer 2 mode. */
    record Holder(String service, String node, List<Link> links, Optional<Instant> since, List<Route> routes) {}

    /** Explains a Service, given its Events, newest first. */
    public static Response why(Diagnosis diagnosis, ServiceKey key, List<EventInfo> events) throws RequestException {
        ClusterSnapshot snapshot = diagnosis.snapshot();
        ServiceStatus status = requireService(diagnosis, key);
        ServiceRow row = ServiceRow.of(status);
        Details details = new Details(ObjectName.service(key), row.level(), key + " " + predicate(status) + ".");
        details.service = row;
        details.text = row.text();
        details.remedy = row.remedy();
        details.hint = hint(status);
        details.problems = OwnCauses.ofServices(diagnosis, diagnosis.problems(), List.of(status));
        details.notes = OwnCauses.ofServices(diagnosis, diagnosis.notes(), List.of(status));
        // A problem that affects no particular Service may still be the root cause.
        details.otherProblems = diagnosis.problems().stream()
                .filter(problem -> problem.serviceCount() == 0 || problem.code() == ProblemCode.NODE_DOWN)
                .filter(problem -> !status.has(problem))
                .limit(MAX_OTHER_PROBLEMS)
                .toList();
        details.moves = MoveRow.all(diagnosis, events);
        details.addEvents(events);
        details.addFact("IPs", String.join(", ", row.addresses()));
        details.addFact("Ports", String.join(", ", row.ports()));
        details.addFact("Pool", row.pool());
        details.addFact("Node", row.node());
        List<Link> links = holder(diagnosis, status, status.service().ips()).links;
        // Without names, the list is shorter only if a spare port is left out.
        boolean omitsSparePort = row.links().isEmpty()
                && links.size() < snapshot.report(row.node()).links().size();
        details.addFact(
                "Interfaces",
                omitsSparePort ? Phrases.list(Response.mapLazily(links, Link::name)) : row.describeLinks());
        details.addFact("MAC", Phrases.list(Response.mapLazily(links, Link::mac)));
        details.addFact("Since", row.since().map(Instant::toString).orElse(""));
        for (String peer : row.peers()) {
            Stream<Route> routes =
                    status.routes().stream().filter(route -> route.peers().contains(peer));
            details.addFact(
                    "BGP to " + peer,
                    "from " + Phrases.list(routes.map(Route::node).toList()));
        }
        details.addFact("Home", diagnosis.bgp().isOnlyProtocol(status.service()) ? "" : row.home());
        details.addFact("externalTrafficPolicy", status.service().isLocal() ? "Local" : "Cluster");
        Endpoints endpoints = snapshot.endpointsOf(key);
        details.endpointNodes = endpoints == null ? List.of() : List.copyOf(new TreeSet<>(endpoints.readyNodes()));
        String where =
                "on " + (details.endpointNodes.isEmpty() ? "no known node" : Phrases.list(details.endpointNodes));
        details.addFact(
                "Ready endpoints",
                endpoints == null || snapshot.isOutdated() ? "unknown" : endpoints.anyServing() ? where : "none");
        if (!snapshot.isOutdated()) {
            new PlacementExplanation(diagnosis, status, details).explain();
        }
        return details.respond(isFailure(status), snapshot.time());
    }

    /** Explains a Service that this installation ignores. */
    public static Response whyIgnored(ClusterSnapshot snapshot, UnmanagedService service) {
        String title = service.key() + " is not managed by this installation.";
        Details details = new Details(ObjectName.service(service.key()), Level.UNKNOWN, title);
        if (service.type().equals("LoadBalancer")) {
            List<String> ips = snapshot.ignored().unmanagedIps().stream()
                    .filter(entry -> entry.service().key().equals(service.key()))
                    .map(entry -> entry.ip() + " of pool \"" + entry.pool() + "\"")
                    .toList();
            String own = Phrases.loadBalancerClass(snapshot.installation().loadBalancerClass());
            details.text = "The Service has " + Phrases.loadBalancerClass(service.loadBalancerClass())
                    + ", but this installation manages only Services with " + own + "."
                    + (ips.isEmpty()
                            ? ""
                            : " Its status has " + Phrases.and(ips) + ", which the speakers do not announce for it.");
            details.remedy = "Check the load balancer that should manage it, or recreate it with " + own
                    + ", which releases any IP that it has.";
        } else {
            details.text = "The Service has type " + service.type() + ", so it gets no external IP.";
            details.remedy = "To expose it, set spec.type to LoadBalancer.";
        }
        return details.respond(true, snapshot.time());
    }

    public static Response node(Diagnosis diagnosis, String name) throws RequestException {
        ClusterSnapshot snapshot = diagnosis.snapshot();
        List<NodeRow> rows = NodeRow.all(diagnosis);
        List<String> names = Response.mapLazily(rows, NodeRow::name);
        RequestException.require("node", name, names);
        NodeRow row = rows.get(names.indexOf(name));
        boolean isCordoned = requireNonNull(snapshot.nodes().get(name)).view().unschedulable();
        String ips = diagnosis.knowsAnnouncements() ? Phrases.count(row.addresses(), "IP") : "an unknown number of IPs";
        String title = name + (isCordoned ? " is cordoned and" : "") + " announces " + ips + ".";
        Details details = new Details(ObjectName.node(name), row.level(), title);
        details.node = row;
        details.problems = diagnosis.problems(problem -> row.problems().contains(problem.id())).stream()
                .map(problem -> OwnCauses.ofNode(diagnosis, problem, name))
                .toList();
        details.text = details.problems.isEmpty()
                ? row.text()
                : details.problems.getFirst().text();
        details.remedy =
                details.problems.isEmpty() ? "" : details.problems.getFirst().remedy();
        details.addEvents(snapshot.onDemand().events());
        details.moves = MoveRow.all(diagnosis, snapshot.onDemand().events()).stream()
                .filter(move -> name.equals(move.to()) || name.equals(move.from()))
                .toList();
        details.addFact("Node IPs", String.join(", ", row.ips()));
        row.speaker().ifPresent(speaker -> {
            details.addFact("Speaker", speaker.pod() + (speaker.ready() ? "" : ", not ready"));
            details.addFact("Version", speaker.version());
        });
        row.links().forEach(link -> details.addFact(link.name(), link.mac() + (link.up() ? "" : ", down")));
        for (Session session : row.sessions()) {
            String state = session.state() + (session.bfd().isEmpty() ? "" : ", BFD " + session.bfd());
            String rest = session.isUp() ? Phrases.count(session.routes(), "route") : session.reason();
            details.addFact(
                    "BGP to " + session.peer(), session.router() + ", " + state + (rest.isEmpty() ? "" : ", " + rest));
        }
        return details.respond(row.level() == Level.ERROR, snapshot.time());
    }

    public static Response who(Diagnosis diagnosis, IpAddress ip) {
        ClusterSnapshot snapshot = diagnosis.snapshot();
        List<ServiceStatus> services = holdersOf(diagnosis, ip);
        if (services.isEmpty()) {
            Who who = new Who(ip.toString(), describeUnassigned(snapshot, ip), List.of(), List.of());
            return new Response(true, who, out -> out.line(Level.WARNING, who.text));
        }
        ServiceStatus first = services.getFirst();
        List<Holder> holders = Response.mapLazily(services, status -> holder(diagnosis, status, List.of(ip)));
        List<Problem> problems = OwnCauses.ofServices(diagnosis, diagnosis.problems(), services);
        String others = describeUnmanaged(snapshot, ip)
                .map(names -> " It is also in the status of " + names + ".")
                .orElse("");
        Who who = new Who(ip.toString(), ip + " " + predicate(first) + "." + others, holders, problems);
        return new Response(isFailure(first), who, out -> {
            out.line(first.level(), who.text);
            out.problems(problems);
            out.table(holders.stream()
                            .filter(one -> !one.node.isEmpty() || one.routes.isEmpty())
                            .toList())
                    .column("SERVICE", Holder::service)
                    .column("NODE", Holder::node)
                    .column("INTERFACE", holder -> Response.mapLazily(holder.links, Link::name))
                    .column("MAC", holder -> Response.mapLazily(holder.links, Link::mac))
                    .column("SINCE", holder -> holder.since.map(since -> Phrases.age(since, snapshot.time())))
                    .print();
            List<Map.Entry<String, Route>> routes = new ArrayList<>();
            holders.forEach(holder -> holder.routes.forEach(route -> routes.add(Map.entry(holder.service, route))));
            out.table(routes)
                    .column("SERVICE", Map.Entry::getKey)
                    .column("NODE", route -> route.getValue().node())
                    .column("BGP PEERS", route -> route.getValue().peers())
                    .print();
            out.paragraph(hint(first));
        });
    }

    /** A shared IP is reachable if any of its Services is announced, so those come first. */
    static List<ServiceStatus> holdersOf(Diagnosis diagnosis, IpAddress ip) {
        return diagnosis.services().stream()
                .filter(status -> status.service().ips().contains(ip))
                .map(status -> status.of(ip))
                .sorted(Comparator.comparing(ServiceStatus::state))
                .toList();
    }

    /** Returns the Service that {@link #who} puts first, if a Service of this installation has the IP. */
    public static Optional<ServiceKey> firstHolderOf(Diagnosis diagnosis, IpAddress ip) {
        return holdersOf(diagnosis, ip).stream()
                .findFirst()
                .map(status -> status.service().key());
    }

    /** Returns the Service's node, with the interfaces on which it announces any of these IPs. */
    static Holder holder(Diagnosis diagnosis, ServiceStatus status, List<IpAddress> ips) {
        ClusterSnapshot snapshot = diagnosis.snapshot();
        ServiceRow row = ServiceRow.of(status);
        List<Layer2Advertisement> advertisements = diagnosis.election().advertisements(status.service());
        List<Link> links = snapshot.report(row.node()).links().stream()
                .filter(link -> row.links().isEmpty() || row.links().contains(link.name()))
                .filter(link -> ips.stream()
                        .anyMatch(ip ->
                                !ClientNetworks.isSparePort(snapshot, row.node(), link.name(), ip, advertisements)))
                .toList();
        return new Holder(row.name(), row.node(), links, row.since(), status.routes());
    }

    /** Returns the first Service that has the IP. Services of another class come last. */
    public static ServiceKey requireServiceWith(ClusterSnapshot snapshot, IpAddress ip) throws RequestException {
        return snapshot.services().stream()
                .filter(service -> service.ips().contains(ip))
                .map(ServiceInfo::key)
                .findFirst()
                .or(() -> snapshot.ignored().unmanagedHoldersOf(ip).stream()
                        .map(UnmanagedService::key)
                        .findFirst())
                .orElseThrow(() -> RequestException.notFound(describeUnassigned(snapshot, ip)));
    }

    static ServiceStatus requireService(Diagnosis diagnosis, ServiceKey key) throws RequestException {
        return diagnosis.service(key).orElseThrow(() -> {
            List<String> similar = diagnosis.snapshot().services().stream()
                    .filter(other -> other.key().name().equals(key.name()))
                    .map(ServiceInfo::name)
                    .toList();
            return RequestException.notFound("LoadBalancer Service " + key + " not found"
                    + (similar.isEmpty() ? "" : "; did you mean " + Phrases.list(similar) + "?"));
        });
    }

    /** Names the Services of another class that have the IP in their status, if there are any. */
    private static Optional<String> describeUnmanaged(ClusterSnapshot snapshot, IpAddress ip) {
        List<String> names = Response.mapLazily(
                snapshot.ignored().unmanagedHoldersOf(ip),
                service -> service.key().toString());
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(Phrases.and(names) + ", which " + (names.size() == 1 ? "is" : "are")
                        + " not managed by this installation");
    }

    /** Describes an IP that no Service of this installation has. */
    static String describeUnassigned(ClusterSnapshot snapshot, IpAddress ip) {
        Optional<String> unmanaged = describeUnmanaged(snapshot, ip);
        if (unmanaged.isPresent()) {
            return ip + " is in the status of " + unmanaged.get() + ". The speakers do not announce it.";
        }
        for (NodeInfo node : snapshot.nodes().values()) {
            if (node.addresses().contains(ip)) {
                return "No Service has " + ip + ": it is an address of node " + node.name() + ".";
            }
        }
        Optional<String> state = snapshot.config()
                .poolOf(ip)
                .map(pool -> snapshot.skipped()
                        .reasonToWithhold(ip, pool)
                        .map(reason -> "skipped in pool \"" + pool.name() + "\", because " + reason)
                        .orElse("free in pool \"" + pool.name() + "\""));
        return "No Service has " + ip + ": it is " + state.orElse("in no pool") + ".";
    }

    private static boolean isFailure(ServiceStatus status) {
        return status.state() != State.ANNOUNCED || status.level() == Level.ERROR;
    }

    static String predicate(ServiceStatus status) {
        String layer2 = status.node().isEmpty() ? "" : "announced by " + status.node();
        String bgp = status.routes().isEmpty() ? "" : "advertised over BGP from " + Phrases.list(status.routingNodes());
        String aggregate = status.causes().stream().anyMatch(cause -> cause.code() == ProblemCode.AGGREGATE_ROUTE)
                ? ", and in an aggregate route from nodes without its Pods"
                : "";
        return switch (status.state()) {
            case ANNOUNCED -> "is " + layer2 + (layer2.isEmpty() || bgp.isEmpty() ? "" : ", and ") + bgp + aggregate;
            case WAITING -> "is pending";
            case SILENT ->
                status.isPartlyAnnounced()
                        ? "is announced on " + status.announced().getFirst() + ", but not on "
                                + status.unannounced().getFirst()
                        : "is not announced";
            case UNKNOWN -> "has an unknown state: the controller has no current report on it from a speaker";
        };
    }

    private static String hint(ServiceStatus status) {
        ServiceInfo service = status.service();
        if (isFailure(status) || service.ports().isEmpty()) {
            return "";
        }
        return "ping does not work for Service IPs. To test the path from a client, run "
                + SuggestedCommand.PLUGIN_TEST.format(service.name()) + ".";
    }
}
