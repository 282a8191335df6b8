package dev.metallbj.controller.diagnosis.model;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import dev.metallbj.election.Decision;
import dev.metallbj.election.Endpoints;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The IPs that no eligible node can announce on their clients' network. The election prefers any node that can, so this
 * needs no ServiceL2Status.
 *
 * @param dependsOnEndpoints whether the result can change with the endpoints alone
 */
public record UnreachableIps(Set<String> ips, boolean dependsOnEndpoints) {
    public static final UnreachableIps NONE = new UnreachableIps(Set.of(), false);

    private record Placement(List<Layer2Advertisement> advertisements, ClientNetworks.Network network) {}

    /** The inputs that decide which nodes are eligible. They are equal for thousands of Services. */
    private record Candidates(
            Placement placement, boolean isLocal, @Nullable Endpoints endpoints) {}

    public static UnreachableIps find(ClusterSnapshot snapshot) {
        if (snapshot.isOutdated()) {
            return NONE;
        }
        ElectionModel election = new ElectionModel(snapshot, new NodeHealth(snapshot)).withStandIns();
        ClientNetworks networks = new ClientNetworks(snapshot);
        Map<Placement, Set<String>> cutOffNodes = new HashMap<>();
        Map<Candidates, Boolean> verdicts = new HashMap<>();
        Set<String> ips = new HashSet<>();
        for (ServiceInfo service : snapshot.services()) {
            for (IpAddress ip : service.ips()) {
                Placement placement = new Placement(election.advertisements(service), networks.of(ip));
                Set<String> cutOff = cutOffNodes.computeIfAbsent(
                        placement,
                        _ -> networks.faults(placement.advertisements, placement.network)
                                .keySet());
                if (!cutOff.isEmpty()
                        && verdicts.computeIfAbsent(
                                new Candidates(placement, service.isLocal(), snapshot.endpointsOf(service.key())),
                                _ -> election.decideAlone(service) instanceof Decision.Announce decision
                                        && cutOff.containsAll(decision.ranking()))) {
                    ips.add(ip.toString());
                }
            }
        }
        return new UnreachableIps(Set.copyOf(ips), !verdicts.isEmpty());
    }
}
