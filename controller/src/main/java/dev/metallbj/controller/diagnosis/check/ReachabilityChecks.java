package dev.metallbj.controller.diagnosis.check;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.controller.diagnosis.model.ClientNetworks;
import dev.metallbj.controller.diagnosis.problem.Cause;
import dev.metallbj.controller.diagnosis.problem.Check;
import dev.metallbj.controller.diagnosis.problem.ObjectName;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.problem.ProblemCode;
import dev.metallbj.controller.diagnosis.problem.SuggestedCommand;
import dev.metallbj.controller.diagnosis.snapshot.BgpState.Route;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.EndpointInfo;
import dev.metallbj.controller.diagnosis.snapshot.OnDemandState.Announcement;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import dev.metallbj.controller.diagnosis.snapshot.SpeakerReport;
import dev.metallbj.text.AddressAdvice;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the reasons why clients may not reach an announced Service, now or after a node fails. Not thread-safe. */
final class ReachabilityChecks {
    private final CheckContext context;
    private final ClusterSnapshot snapshot;
    private final Layer2Causes layer2;
    private final Map<String, Cause> notOnLinkByPool = new HashMap<>();
    private final boolean knowsAllSubnets;

    ReachabilityChecks(CheckContext context, Layer2Causes layer2) {
        this.context = context;
        this.layer2 = layer2;
        snapshot = context.snapshot;
        knowsAllSubnets = context.networks.knowsAllSubnets();
    }

    /** Returns the problems and notes of a Service that has an IP. */
    List<Cause> find(ServiceInfo service, Optional<Announcement> announcement, List<Route> routes) {
        boolean usesLayer2 = announcement.isPresent();
        List<Cause> causes = new ArrayList<>();
        for (IpAddress ip : service.ips()) {
            context.networks.reservingSubnet(ip).ifPresent(subnet -> causes.add(reservedAddress(service, ip, subnet)));
            announcement.flatMap(status -> subnetElsewhere(service, ip, status)).ifPresent(causes::add);
            context.decide(
                    Check.BGP, () -> BgpChecks.misdirected(context, service, ip).ifPresent(causes::add));
            if (context.networks.of(ip).subnets().isEmpty() && usesLayer2 && routes.isEmpty() && knowsAllSubnets) {
                causes.add(notOnLinkByPool.computeIfAbsent(service.pool(), ReachabilityChecks::notOnLink));
            }
        }
        if (usesLayer2 || !routes.isEmpty()) {
            missingPort(service).ifPresent(causes::add);
            service.addresses()
                    .forEach(ip ->
                            missingFamily(service, ServiceInfo.familyOf(ip)).ifPresent(causes::add));
            singleNode(service, usesLayer2, routes).ifPresent(causes::add);
        }
        return causes;
    }

    private Cause reservedAddress(ServiceInfo service, IpAddress ip, Cidr subnet) {
        ObjectName pool = ObjectName.pool(service.pool());
        boolean isBroadcast = subnet.last().equals(ip);
        String name = !ip.isV4() ? "Subnet-Router anycast" : isBroadcast ? "broadcast" : "network";
        String effect = ip.isV4()
                ? (isBroadcast ? "" : "some ") + "clients cannot connect to it"
                : "every router and forwarding node replies for it";
        String text = ip + " is the " + name + " address of the nodes' subnet " + subnet + ", so " + effect;
        // With avoidBuggyIPs, the Service would get the next free address of the subnet, which another host may use.
        String fix = "limit spec.addresses of pool \"" + pool.name() + "\" to a range that no other host uses, without"
                + " this address and the router's. " + AddressAdvice.REASSIGNMENT;
        return Cause.warning(isBroadcast ? ProblemCode.BROADCAST_ADDRESS : ProblemCode.NETWORK_ADDRESS, pool, text)
                .fix(fix)
                .withValue(ip.toString())
                .groupedBy(ip.toString());
    }

    /** This is only a note, because an allowed interface without an address may be the clients' VLAN. */
    private Optional<Cause> subnetElsewhere(ServiceInfo service, IpAddress ip, Announcement announcement) {
        List<String> allowed = announcement.links();
        if (allowed.isEmpty()) {
            return Optional.empty();
        }
        SpeakerReport report = snapshot.report(announcement.node());
        List<String> inSubnet = report.subnets().entrySet().stream()
                .filter(entry -> entry.getValue().stream()
                        .anyMatch(subnet -> subnet.range().contains(ip)))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        ClientNetworks.Network network = context.networks.of(ip);
        List<Layer2Advertisement> advertisements = context.election.advertisements(service);
        if (inSubnet.isEmpty()
                || inSubnet.stream().anyMatch(allowed::contains)
                || network.subnets().isEmpty()
                || advertisements.isEmpty()
                || context.networks.fault(announcement.node(), network, allowed).isPresent()) {
            return Optional.empty();
        }
        String name = inSubnet.getFirst();
        String names = Phrases.l2Advertisements(advertisements);
        String text = "IPs of pool \"" + service.pool() + "\" are announced only on " + Phrases.and(allowed)
                + ", but their subnet " + network.subnets().getLast() + " is on " + name
                + ", where clients cannot reach them";
        return Optional.of(Cause.note(ProblemCode.CONFIGURATION_WARNING, ObjectName.pool(service.pool()), text)
                .fix("if the clients are on the network of " + name + ", add " + name + " to spec.interfaces of "
                        + names)
                .editing(advertisements)
                .withValue(ip.family().toString())
                .groupedBy(service.pool() + "/" + name));
    }

    private static Cause notOnLink(String pool) {
        String text = "IPs of pool \"" + pool
                + "\" are in no node's subnet, so clients need a route to them unless they are in the pool's subnet themselves";
        return Cause.note(ProblemCode.NOT_ON_LINK, ObjectName.pool(pool), text)
                .fix(
                        "give the router an on-link route for the pool. " + AddressAdvice.RETURN_PATH
                                + ". A static route through one node bypasses failover, and Services with externalTrafficPolicy: Local then need a Pod on that node. Alternatively, use BGP, or addresses from the nodes' subnet, which changes the Services' IPs");
    }

    /** The speakers announce both IPs if either family has an endpoint, but kube-proxy serves each family on its own. */
    private Optional<Cause> missingFamily(ServiceInfo service, IpFamily family) {
        EndpointInfo endpoints = snapshot.endpointInfo(service.key());
        if (endpoints == null
                || !endpoints.serving().anyServing()
                || endpoints.families().getOrDefault(family, true)
                || !context.hasPersisted(List.of(family, service.key()))) {
            return Optional.empty();
        }
        String text = service.name() + " has no ready " + family + " endpoint, so connections to its " + family
                + " address fail";
        return Optional.of(Cause.error(ProblemCode.NO_FAMILY_ENDPOINTS, text)
                .fix(
                        "give the Pods " + family
                                + " addresses. If that is not the Service's first IP family, you can instead set ipFamilyPolicy: SingleStack, which releases the second IP. If the Service requests that IP, also remove it from metallb.io/loadBalancerIPs")
                .withValue(family.toString())
                .groupedBy(family.toString()));
    }

    /** Kubernetes omits a port from the EndpointSlices if no container has the port that its targetPort names. */
    private Optional<Cause> missingPort(ServiceInfo service) {
        EndpointInfo endpoints = snapshot.endpointInfo(service.key());
        int ports = service.ports().size();
        if (endpoints == null
                // Endpoints without a node, such as Cilium's placeholder for an Ingress, do not come from containers.
                || endpoints.serving().servingNodes().isEmpty()
                || endpoints.ports().size() >= ports
                || !context.hasPersisted(List.of(ProblemCode.MISSING_PORT, service.key()))) {
            return Optional.empty();
        }
        String text = "The ready endpoints of " + service.name() + " serve "
                + endpoints.ports().size() + " of its " + Phrases.count(ports, "port");
        return Optional.of(Cause.warning(ProblemCode.MISSING_PORT, ObjectName.CLUSTER, text)
                .fix("make each named targetPort of the Service match the name of a container port"));
    }

    private Optional<Cause> singleNode(ServiceInfo service, boolean usesLayer2, List<Route> routes) {
        // Nothing can be done about it in a cluster of one node.
        if (snapshot.nodes().size() == 1 || routes.size() > 1) {
            return Optional.empty();
        }
        List<String> eligible = usesLayer2 ? layer2.eligibleNodes(service) : List.of();
        if (eligible.size() > 1) {
            return Optional.empty();
        }
        Set<String> nodes = new HashSet<>(eligible);
        routes.forEach(route -> nodes.add(route.node()));
        if (nodes.size() != 1) {
            return Optional.empty();
        }
        String text = "Only node " + nodes.iterator().next() + " can announce the IP, so it has no failover";
        Cause note = Cause.note(ProblemCode.SINGLE_NODE, ObjectName.CLUSTER, text);
        if (service.isLocal() && context.election.sharing(service).size() > 1) {
            return Optional.of(note.fix("run Pods of all Services that share the IP on the same two or more eligible"
                            + " nodes, for example with DaemonSets. Pod affinity keeps all replicas on one node")
                    .groupedBy("shared"));
        }
        return Optional.of(
                service.isLocal()
                        ? note.fix(
                                        "run Pods on at least two eligible nodes, or set externalTrafficPolicy: Cluster, which hides the clients' addresses from the Pods")
                                .groupedBy("local")
                        : note.fix("make a second node eligible. " + SuggestedCommand.PLUGIN_WHY.format(service.name())
                                + " lists the reason for each node"));
    }
}
