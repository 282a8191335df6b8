package dev.metallbj.controller.diagnosis.check;

import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.diagnosis.problem.Cause;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.problem.ObjectName;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.problem.ProblemCode;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.IgnoredRequests.ExternalIp;
import dev.metallbj.controller.diagnosis.snapshot.IgnoredRequests.UnmanagedIp;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import dev.metallbj.controller.diagnosis.snapshot.UnmanagedService;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Explains the Services that use {@code spec.externalIPs} or another class, and so do not get the IP they expect. */
final class IgnoredRequestChecks {
    private IgnoredRequestChecks() {}

    static void run(CheckContext context) {
        ClusterSnapshot snapshot = context.snapshot;
        snapshot.ignored().otherClass().stream()
                .collect(Collectors.groupingBy(UnmanagedService::loadBalancerClass))
                .forEach((name, services) -> context.add(otherClass(snapshot, name, services)));
        if (!snapshot.ignored().externalIps().isEmpty()) {
            checkExternalIps(context);
        }
        if (!snapshot.ignored().unmanagedIps().isEmpty()) {
            checkUnmanagedIps(context);
        }
    }

    /** A node replies for its own addresses, so those need no announcement. */
    private static Set<IpAddress> nodeAddresses(ClusterSnapshot snapshot) {
        return snapshot.nodes().values().stream()
                .flatMap(node -> node.addresses().stream())
                .collect(Collectors.toSet());
    }

    /** Adds one warning per class, because changing the installation's class affects all Services at once. */
    private static void checkUnmanagedIps(CheckContext context) {
        Set<IpAddress> ofNodes = nodeAddresses(context.snapshot);
        context.snapshot.ignored().unmanagedIps().stream()
                .filter(entry -> !ofNodes.contains(entry.ip()))
                .collect(Collectors.groupingBy(entry -> entry.service().loadBalancerClass()))
                .forEach((name, entries) -> {
                    Cause cause = unmanagedIps(context.snapshot, name, entries);
                    entries.forEach(entry -> context.addFor(entry.ip().toString(), cause));
                });
    }

    private static Cause unmanagedIps(ClusterSnapshot snapshot, String name, List<UnmanagedIp> entries) {
        String own = Phrases.loadBalancerClass(snapshot.installation().loadBalancerClass());
        List<String> names = entries.stream()
                .map(entry -> entry.service().key() + " (" + entry.ip() + ")")
                .toList();
        Set<IpAddress> ips = entries.stream().map(UnmanagedIp::ip).collect(Collectors.toSet());
        String conflict = snapshot.services().stream()
                .flatMap(service -> service.ips().stream()
                        .filter(ips::contains)
                        .map(ip -> ". " + ip + " is also assigned to " + service.name()
                                + ", so clients may reach the wrong Service"))
                .findFirst()
                .orElse("");
        String text = Phrases.and(names, "has an IP", "have IPs") + " of "
                + Phrases.objects(
                        "pool", entries.stream().map(UnmanagedIp::pool).distinct()) + ", but "
                + Phrases.loadBalancerClass(name) + ". This installation announces only Services with " + own
                + conflict;
        String fix = "recreate the Service with " + own
                + (conflict.isEmpty() ? ", and keep its IP with the annotation metallb.io/loadBalancerIPs" : "")
                + ". If another load balancer serves the IP and should keep it, remove the IP from the pool instead"
                + (conflict.isEmpty() ? "" : ". Either way, one of the two Services needs another IP");
        return Cause.warning(
                        ProblemCode.UNMANAGED_IP,
                        ObjectName.service(entries.getFirst().service().key()),
                        text)
                .fix(fix)
                .withValue(name)
                .groupedBy(name);
    }

    private static Cause otherClass(ClusterSnapshot snapshot, String name, List<UnmanagedService> services) {
        String own = Phrases.loadBalancerClass(snapshot.installation().loadBalancerClass());
        List<String> names =
                services.stream().map(service -> service.key().toString()).toList();
        String text = Phrases.and(names, "has", "have") + " no IP and " + Phrases.loadBalancerClass(name)
                + ", but this installation manages only Services with " + own;
        return Cause.note(
                        ProblemCode.OTHER_CLASS,
                        ObjectName.service(services.getFirst().key()),
                        text)
                .fix("recreate the Service with " + own + ", or check the load balancer that should manage it")
                .withValue(name)
                .groupedBy(name);
    }

    private static void checkExternalIps(CheckContext context) {
        ClusterSnapshot snapshot = context.snapshot;
        Map<IpAddress, List<ServiceInfo>> holders = new HashMap<>();
        snapshot.ignored().externalIps().forEach(entry -> holders.put(entry.ip(), new ArrayList<>()));
        for (ServiceInfo service : snapshot.services()) {
            service.ips().stream()
                    .filter(holders::containsKey)
                    .forEach(ip -> holders.getOrDefault(ip, new ArrayList<>()).add(service));
        }
        Set<IpAddress> ofNodes = nodeAddresses(snapshot);
        for (ExternalIp entry : snapshot.ignored().externalIps()) {
            List<ServiceInfo> assigned = holders.getOrDefault(entry.ip(), List.of());
            if (!ofNodes.contains(entry.ip())
                    && assigned.stream().noneMatch(holder -> holder.key().equals(entry.service()))) {
                context.addFor(entry.service().toString(), externalIp(snapshot, entry, assigned));
            }
        }
    }

    private static Cause externalIp(ClusterSnapshot snapshot, ExternalIp entry, List<ServiceInfo> holders) {
        Optional<ServiceInfo> service = snapshot.service(entry.service());
        List<String> ports = service.map(ServiceInfo::ports).orElse(List.of());
        boolean sharesPort = holders.stream().anyMatch(holder -> !Collections.disjoint(holder.ports(), ports));
        String text = entry.service() + " has " + entry.ip() + " of pool \"" + entry.pool()
                + "\" only in spec.externalIPs, which neither reserves nor announces an IP. "
                + (holders.isEmpty()
                        ? "No speaker announces it, and another Service can be assigned it"
                        : "It is assigned to " + holders.getFirst().name()
                                + (sharesPort
                                        ? ", which uses the same port"
                                        : ", and is announced only for that Service"));
        List<String> current = service.map(ServiceInfo::addresses).orElse(List.of());
        Map<String, String> labels = service.map(ServiceInfo::labels).orElse(Map.of());
        boolean canShare = !sharesPort
                && AllocationCauses.warnAgainstSharing(snapshot, entry.pool(), labels, holders)
                        .isEmpty();
        String wanted = holders.isEmpty() ? "the IP" : canShare ? "a free IP, or share this one," : "a free IP";
        String fix = (service.isPresent() ? "" : "make it a LoadBalancer Service of this installation, and ")
                + "request " + wanted
                + " with the annotation metallb.io/loadBalancerIPs instead"
                + (current.isEmpty() ? "" : ". The Service then loses " + Phrases.and(current))
                + (holders.isEmpty() ? ". If another tool provides the IP, remove it from the pool" : "");
        // Some users add ports to another Service's IP in this way, which works.
        return Cause.warning(ProblemCode.EXTERNAL_IP, ObjectName.service(entry.service()), text)
                .withLevel(holders.isEmpty() || sharesPort ? Level.WARNING : Level.NOTE)
                .fix(fix)
                .withValue(entry.ip().toString())
                .groupedBy(entry.service() + "/" + entry.ip());
    }
}
