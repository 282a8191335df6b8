package dev.metallbj.controller.diagnosis.check;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.controller.diagnosis.model.ClientNetworks;
import dev.metallbj.controller.diagnosis.model.ClientNetworks.Fault;
import dev.metallbj.controller.diagnosis.model.ClientNetworks.Kind;
import dev.metallbj.controller.diagnosis.problem.Cause;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.problem.ObjectName;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.problem.ProblemCode;
import dev.metallbj.controller.diagnosis.snapshot.OnDemandState.Announcement;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import dev.metallbj.controller.diagnosis.snapshot.SpeakerReport;
import dev.metallbj.controller.diagnosis.snapshot.SpeakerReport.NodeProblem;
import dev.metallbj.text.SpeakerFact;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Turns the faults of the nodes' interfaces into causes. Interfaces with the same name and fault are one problem, which
 * is a warning until it makes a Service unreachable. Not thread-safe.
 */
final class InterfaceChecks {
    private record Placement(List<Layer2Advertisement> advertisements, ClientNetworks.Network network) {}

    private final CheckContext context;
    private final ClientNetworks networks;
    private final Set<Placement> checked = new HashSet<>();
    private final Map<Fault, Cause> failures = new HashMap<>();

    /** Adds a warning for each interface that passes nothing, whether or not an IP needs it. */
    InterfaceChecks(CheckContext context) {
        this.context = context;
        networks = context.networks;
        context.nodes.runningReports().values().stream()
                .flatMap(report -> report.problems().stream().filter(problem -> isUnreachable(report, problem)))
                .forEach(problem -> addFailure(new Fault(Kind.UNREACHABLE, problem.subject())));
        Map<String, List<String>> silent = new TreeMap<>();
        context.nodes
                .runningReports()
                .forEach((node, report) -> report.subjects(SpeakerFact.INTERFACE_SILENT)
                        .forEach(name -> silent.computeIfAbsent(name, _ -> new ArrayList<>())
                                .add(node)));
        silent.forEach(this::addSilent);
    }

    /** This stays a warning, because isolated switch ports look the same until a client sends a request. */
    private void addSilent(String name, List<String> nodes) {
        String text = "Interface " + name + " of " + Phrases.and(nodes)
                + " has carrier, but no other host has replied on it since the speaker started, so IPs that are announced there may be unreachable";
        context.addOn(
                nodes,
                Cause.warning(ProblemCode.INTERFACE_UNREACHABLE, ObjectName.nodes(nodes), text)
                        .fix(
                                "check the VLAN, the switch port and the cable of that interface. If the switch isolates its ports on purpose, run kubectl metallb test for a Service on a client in that network, whose request ends this warning")
                        .withValue(name)
                        .groupedBy(name + "/silent"));
    }

    private static boolean isUnreachable(SpeakerReport report, NodeProblem problem) {
        return problem.kind().equals(ClientNetworks.UNREACHABLE_KIND)
                && ClientNetworks.failure(report, problem.subject()).equals(Optional.of(Kind.UNREACHABLE));
    }

    /** Adds a warning for each interface that is down, and that a node would need in order to take over this Service. */
    void checkFailover(ServiceInfo service) {
        for (IpAddress ip : service.ips()) {
            Placement placement = new Placement(context.election.advertisements(service), networks.of(ip));
            if (checked.add(placement)) {
                networks.faults(placement.advertisements, placement.network).forEach((node, fault) -> {
                    boolean isDown = fault.kind() == Kind.DOWN || fault.kind() == Kind.REMOVED;
                    if (isDown && context.nodes.hasLiveSpeaker(node) && context.hasPersisted(fault)) {
                        addFailure(fault);
                    }
                });
            }
        }
    }

    /** Returns why an announcement does not reach the clients of this IP. */
    Optional<Fault> fault(Announcement announcement, IpAddress ip) {
        return networks.fault(announcement.node(), networks.of(ip), announcement.links());
    }

    /** Returns the error for an IP that is unreachable because of this fault of its announcing node. */
    Cause outage(ServiceInfo service, String node, IpAddress ip, Fault fault) {
        if (fault.kind() != Kind.NOT_ALLOWED && fault.kind() != Kind.OTHER_SUBNET) {
            return addFailure(fault).withLevel(Level.ERROR);
        }
        String subnet = networks.of(ip).subnets().getLast().toString();
        List<Layer2Advertisement> advertisements = context.election.advertisements(service);
        String names = Phrases.l2Advertisements(advertisements);
        if (fault.kind() == Kind.NOT_ALLOWED) {
            String text = "the subnet " + subnet + " is on interface " + fault.interfaceName()
                    + ", which is not in spec.interfaces of " + names;
            return Cause.error(ProblemCode.NO_INTERFACE, ObjectName.pool(service.pool()), text)
                    .fix("add " + fault.interfaceName() + " to spec.interfaces of " + names)
                    .editing(advertisements)
                    .withValue(fault.interfaceName())
                    .groupedBy(subnet);
        }
        String text = "node " + node + " was elected, but only other nodes have an interface in the subnet " + subnet;
        return Cause.error(ProblemCode.ANNOUNCED_OUTSIDE_SUBNET, ObjectName.node(node), text)
                .fix((service.isLocal()
                                ? "run a Pod on a node in that subnet that is selected by " + names
                                : "select only nodes in that subnet with the nodeSelectors of " + names
                                        + " (which also moves its other IPs to them)")
                        + ", or give node " + node + " an address in it")
                .editing(service.isLocal() ? List.of() : advertisements)
                .withValue(subnet);
    }

    private Cause addFailure(Fault fault) {
        return failures.computeIfAbsent(fault, _ -> {
            String name = fault.interfaceName();
            List<String> nodes = context.snapshot.speakers().keySet().stream()
                    .filter(node -> context.nodes.hasLiveSpeaker(node)
                            || context.nodes.withStandIn().contains(node))
                    .filter(node -> ClientNetworks.failure(context.snapshot.report(node), name)
                            .equals(Optional.of(fault.kind())))
                    .toList();
            String subject = "Interface " + name + " of " + Phrases.and(nodes);
            ObjectName about = ObjectName.nodes(nodes);
            Cause cause = switch (fault.kind()) {
                case UNREACHABLE ->
                    Cause.warning(
                                    ProblemCode.INTERFACE_UNREACHABLE,
                                    about,
                                    subject + " has carrier, but no other host replies on it")
                            .fix("check the cable, the switch port and the VLAN of that interface")
                            .groupedBy(name);
                case REMOVED ->
                    Cause.warning(ProblemCode.INTERFACE_DOWN, about, subject + " no longer exists")
                            .fix("restore the interface. If you removed it on purpose, restart the node's speaker")
                            .groupedBy(name + "/removed");
                default ->
                    Cause.warning(ProblemCode.INTERFACE_DOWN, about, subject + " is down or has no carrier")
                            .fix("bring the interface up, and check its cable and switch port")
                            .groupedBy(name);
            };
            context.addOn(nodes, cause.withValue(name));
            return cause.withValue(name);
        });
    }
}
