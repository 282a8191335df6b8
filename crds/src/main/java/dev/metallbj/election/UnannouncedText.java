package dev.metallbj.election;

import dev.metallbj.election.Decision.Excluded;
import dev.metallbj.election.Decision.Nobody;
import dev.metallbj.election.Decision.Reason;
import java.util.List;
import java.util.Optional;

/** Why nobody announces a Service, for the person who looks at it: what is in the way, and what would be right. */
public final class UnannouncedText {
    /** Characters that an Event may have. */
    static final int LIMIT = 1024;

    /** Names of nodes given for each rule. */
    private static final int NAMES = 5;

    private UnannouncedText() {}

    /**
     * Whether a person should hear of it: not when there is nothing to serve, and not when no pool has the address, which is the controller's to
     * tell, or another load balancer's address.
     */
    public static boolean isWorthSaying(Reason reason) {
        return switch (reason) {
            case NO_CANDIDATE, NO_MATCHING_ADVERTISEMENT, SHARED_IP_WITH_SERVICE_SELECTOR -> true;
            case NO_ENDPOINTS, IP_NOT_ALLOWED -> false;
        };
    }

    /**
     * One sentence, at most {@link #LIMIT} characters.
     *
     * @param placement which pool has the addresses
     * @param nobody for a reason that is worth saying
     */
    public static String of(ServiceView service, Optional<Placement> placement, Nobody nobody) {
        String address = "LB IP \"" + service.rankingIp() + "\"";
        return switch (nobody.reason()) {
            case NO_CANDIDATE -> withoutCandidate(address, nobody.excluded());
            case SHARED_IP_WITH_SERVICE_SELECTOR ->
                address
                        + " is not announced: the service has the annotation metallb.io/allow-shared-ip and one of"
                        + " its L2Advertisements has serviceSelectors, so two nodes could announce the same IP; use"
                        + " L2Advertisements without serviceSelectors, or give the service its own IP";
            case NO_MATCHING_ADVERTISEMENT, NO_ENDPOINTS, IP_NOT_ALLOWED ->
                "no L2Advertisement covers " + address
                        + placement
                                .map(one -> " of pool \"" + one.pool() + "\"")
                                .orElse("")
                        + " for this service: create one whose ipAddressPools or ipAddressPoolSelectors select the pool (or"
                        + " that has neither), and whose serviceSelectors match the service's labels (or that has none)";
        };
    }

    private static String withoutCandidate(String address, List<Excluded> excluded) {
        if (excluded.isEmpty()) {
            return "no node can announce " + address + ": the cluster has no nodes";
        }
        // Names of nodes may be as long as 253 characters.
        for (int names = NAMES; names > 0; names--) {
            String text = withoutCandidate(address, excluded, names);
            if (text.length() <= LIMIT) {
                return text;
            }
        }
        return withoutCandidate(address, excluded, 0);
    }

    private static String withoutCandidate(String address, List<Excluded> excluded, int names) {
        StringBuilder text = new StringBuilder("no node can announce " + address);
        String separator = ": ";
        for (Excluded one : excluded) {
            text.append(separator).append(one.rule()).append(": ").append(nodes(one.nodes(), names));
            if (!one.rule().remedy().isEmpty()) {
                text.append(" (").append(one.rule().remedy()).append(')');
            }
            separator = "; ";
        }
        return text.toString();
    }

    private static String nodes(List<String> nodes, int names) {
        int left = nodes.size() - names;
        if (names == 0) {
            return nodes.size() == 1 ? "1 node" : nodes.size() + " nodes";
        }
        return left <= 0
                ? String.join(", ", nodes)
                : String.join(", ", nodes.subList(0, names)) + " and " + left + " more";
    }
}
