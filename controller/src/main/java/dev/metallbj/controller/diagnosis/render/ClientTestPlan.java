package dev.metallbj.controller.diagnosis.render;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.check.Diagnosis;
import dev.metallbj.controller.diagnosis.check.ServiceStatus;
import dev.metallbj.controller.diagnosis.model.ClientNetworks;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.problem.ProblemCode;
import dev.metallbj.controller.diagnosis.row.ServiceRow;
import dev.metallbj.controller.diagnosis.snapshot.EndpointInfo;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import dev.metallbj.controller.diagnosis.snapshot.SpeakerReport;
import dev.metallbj.controller.diagnosis.snapshot.SpeakerReport.NodeProblem;
import dev.metallbj.controller.diagnosis.snapshot.UnmanagedService;
import dev.metallbj.text.AddressAdvice;
import dev.metallbj.text.ProblemFormats;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The inputs of {@code kubectl metallb test}, as lines that a shell splits with {@code read}. Released plugins depend on
 * the fields of each kind of line, and ignore other kinds. An empty field is a hyphen, and lists have commas.
 *
 * <pre>
 * none REASON...                         (the only line, if there is no IP)
 * service NAMESPACE/NAME
 * mac MAC NODE                           (for each interface of each node)
 * ip IP PORTS NODE MACS RESULT DETAILS...  (NODE and MACS are those of the layer 2 announcement)
 * one-path IP PORTS                      (for each Service whose connections all reach one Pod through one node)
 * one-pod IP PORTS                       (for each Service whose connections reach one Pod through several nodes)
 * node-local IP PORTS                    (for each Service whose connections stay on the node that receives them)
 * not-on-link IP NOTE...                 (for each IP that is in no node's subnet)
 * may-drop IP TEXT...                    (for each route, interface or kernel setting that may lose the IP's packets)
 * silent-port IP TEXT...                 (for the spare ports of NODE that do not announce the IP)
 * </pre>
 */
public final class ClientTestPlan {
    private ClientTestPlan() {}

    /** Plans the test of a Service's IPs and ports. */
    public static Response forService(Diagnosis diagnosis, ServiceKey key) throws RequestException {
        ServiceStatus status = DetailsCommands.requireService(diagnosis, key);
        ServiceInfo service = status.service();
        if (service.addresses().isEmpty()) {
            return nothing(key + " " + DetailsCommands.predicate(status) + ". "
                    + ServiceRow.of(status).text());
        }
        return plan(
                diagnosis,
                key,
                service.ips().stream()
                        .flatMap(ip -> describe(diagnosis, ip, List.of(status.of(ip))).stream())
                        .toList());
    }

    /** Plans the test of an IP, with the ports of all Services that share it. */
    public static Response forIp(Diagnosis diagnosis, IpAddress ip) throws RequestException {
        List<ServiceStatus> holders = DetailsCommands.holdersOf(diagnosis, ip);
        if (holders.isEmpty()) {
            throw RequestException.notFound(DetailsCommands.describeUnassigned(diagnosis.snapshot(), ip));
        }
        return plan(diagnosis, holders.getFirst().service().key(), describe(diagnosis, ip, holders));
    }

    /** Reports that a Service has no IP from this installation. */
    public static Response forIgnored(UnmanagedService service) {
        return nothing(service.key() + " is not managed by this installation.");
    }

    private static Response nothing(String reason) {
        return respond(true, List.of("none " + reason));
    }

    private static Response plan(Diagnosis diagnosis, ServiceKey key, List<String> ipLines) {
        List<String> lines = new ArrayList<>(List.of("service " + key));
        diagnosis
                .snapshot()
                .reports()
                .forEach((node, report) -> report.links().forEach(link -> lines.add("mac " + link.mac() + " " + node)));
        lines.addAll(ipLines);
        return respond(false, lines);
    }

    private static Response respond(boolean isFailure, List<String> lines) {
        return new Response(isFailure, lines, out -> lines.forEach(out::line));
    }

    private static List<String> describe(Diagnosis diagnosis, IpAddress ip, List<ServiceStatus> holders) {
        ServiceStatus status = holders.getFirst();
        List<String> ports = holders.stream()
                .flatMap(holder -> holder.service().ports().stream())
                .distinct()
                .toList();
        List<String> lines = new ArrayList<>(List.of(ipLine(diagnosis, ip, status, ports)));
        holders.forEach(holder -> lines.addAll(pathLines(diagnosis, ip, holder)));
        status.causes().stream()
                .filter(cause -> cause.code() == ProblemCode.NOT_ON_LINK)
                .findFirst()
                // The note is about the pool, and may be due to the Service's other IP.
                .filter(_ -> new ClientNetworks(diagnosis.snapshot())
                        .of(ip)
                        .subnets()
                        .isEmpty())
                .ifPresent(note -> lines.add("not-on-link " + ip + " " + note.text()));
        holders.stream()
                .flatMap(holder -> holder.causes().stream())
                .filter(cause -> cause.code() == ProblemCode.AGGREGATE_ROUTE
                        || cause.code() == ProblemCode.CONFIGURATION_WARNING)
                .findFirst()
                .ifPresent(cause -> lines.add("may-drop " + ip + " " + cause.text() + " Fix: " + cause.remedy()));
        String subject = ProblemFormats.formatPoolFamily(status.service().pool(), !ip.isV4());
        for (NodeProblem problem : diagnosis.snapshot().report(status.node()).problems()) {
            boolean mayDrop = switch (ProblemCode.ofReportedKind(problem.kind())) {
                case REVERSE_PATH_FILTER -> ip.isV4();
                case REVERSE_PATH_RISK, FORWARDING_DISABLED -> problem.subject().equals(subject);
                default -> false;
            };
            if (mayDrop && !problem.text().isEmpty()) {
                lines.add("may-drop " + ip + " On " + status.node() + ", " + problem.text() + ". " + problem.remedy()
                        + ".");
            }
        }
        lines.addAll(silentPortLines(diagnosis, ip, status));
        return lines;
    }

    /** Describes where a Service's connections can go. Without a line, the plugin assumes several Pods on any node. */
    private static List<String> pathLines(Diagnosis diagnosis, IpAddress ip, ServiceStatus status) {
        ServiceInfo service = status.service();
        Optional<EndpointInfo> endpoints =
                diagnosis.snapshot().onDemand().endpoints().apply(service.key());
        if (endpoints.isEmpty()) {
            return List.of();
        }
        Set<String> receivers = new HashSet<>(status.routingNodes());
        status.announcement().ifPresent(announcement -> receivers.add(announcement.node()));
        Map<String, Integer> reachable = new HashMap<>(endpoints.get().readyCounts());
        if (service.isLocal() && !receivers.isEmpty()) {
            reachable.keySet().retainAll(receivers);
        }
        String target = " " + ip + " " + field(service.ports());
        List<String> lines = new ArrayList<>();
        // Only many connections find the paths through an aggregate reliably.
        if (reachable.values().stream().mapToInt(Integer::intValue).sum() <= 1
                && diagnosis.aggregates().find(service, ip).isEmpty()) {
            lines.add((receivers.size() > 1 ? "one-pod" : "one-path") + target);
        }
        if (service.isLocal() || (receivers.size() == 1 && receivers.equals(reachable.keySet()))) {
            lines.add("node-local" + target);
        }
        return lines;
    }

    /** Returns up to two lines, because the fix depends on whether an interface has a subnet. */
    private static List<String> silentPortLines(Diagnosis diagnosis, IpAddress ip, ServiceStatus status) {
        String node = status.node();
        SpeakerReport report = diagnosis.snapshot().report(node);
        List<Layer2Advertisement> advertisements = diagnosis.election().advertisements(status.service());
        List<String> allowed = ServiceRow.of(status).links();
        var byHasSubnet = report.links().stream()
                .map(SpeakerReport.Link::name)
                .filter(name -> allowed.isEmpty() || allowed.contains(name))
                .filter(name -> ClientNetworks.isSparePort(diagnosis.snapshot(), node, name, ip, advertisements))
                .collect(Collectors.partitioningBy(name -> report.subnets().getOrDefault(name, Set.of()).stream()
                        .anyMatch(subnet -> subnet.base().isV4())));
        return byHasSubnet.entrySet().stream()
                .filter(entry -> !entry.getValue().isEmpty())
                .map(entry -> "silent-port " + ip + " " + describeSilent(node, entry.getValue(), entry.getKey()))
                .toList();
    }

    private static String describeSilent(String node, List<String> names, boolean hasSubnet) {
        boolean isOne = names.size() == 1;
        String key = "net.ipv4.conf." + (isOne ? names.getFirst().replace('.', '/') : "INTERFACE") + ".rp_filter";
        return "On " + node + ", " + Phrases.and(names, "does", "do")
                + " not announce the IP, because rp_filter would drop its packets there and another interface is in its"
                + " subnet. If clients reach the nodes through " + (isOne ? names.getFirst() : "one of them") + ", set "
                + key
                + (hasSubnet
                        ? "=2 on each node"
                        : " and net.ipv4.conf.all.rp_filter to 0 on each node. " + AddressAdvice.BEFORE_LOWERING_ALL)
                + ". If eBPF or Open vSwitch handles that interface, add an L2Advertisement that names it"
                + " instead.";
    }

    private static String ipLine(Diagnosis diagnosis, IpAddress ip, ServiceStatus status, List<String> ports) {
        String details = DetailsCommands.predicate(status).replaceFirst("^is ", "");
        String result = switch (status.state()) {
            case ANNOUNCED ->
                status.level() == Level.ERROR
                        ? "warning " + details + ", but the controller reports an error"
                        : "passed " + details;
            case UNKNOWN -> "warning the controller has no current report from a speaker";
            case SILENT, WAITING -> "failed " + details;
        };
        List<String> macs = Response.mapLazily(
                DetailsCommands.holder(diagnosis, status, List.of(ip)).links(), SpeakerReport.Link::mac);
        return String.join(" ", "ip", ip.toString(), field(ports), field(List.of(status.node())), field(macs), result);
    }

    private static String field(List<String> values) {
        String joined = String.join(",", values);
        return joined.isEmpty() ? "-" : joined;
    }
}
