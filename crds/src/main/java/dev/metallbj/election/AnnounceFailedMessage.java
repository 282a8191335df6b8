package dev.metallbj.election;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.election.Decision.Excluded;
import dev.metallbj.election.Decision.Unannounced;
import dev.metallbj.text.Truncation;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** Builds the message of an {@code announceFailed} Event: why no node announces a Service, and how to fix it. Pure. */
public final class AnnounceFailedMessage {
    /** The maximum length of an Event's message, in characters. */
    static final int MAX_LENGTH = 1024;

    /** The maximum number of nodes, advertisements or values in one list. */
    private static final int MAX_ITEMS = 5;

    private final ServiceView service;
    private final Optional<Placement> placement;

    /** The number of items to name in each list. With 0, the message contains only counts. */
    private final int items;

    private AnnounceFailedMessage(ServiceView service, Optional<Placement> placement, int items) {
        this.service = service;
        this.placement = placement;
        this.items = items;
    }

    /**
     * Returns the message. Lists are shortened until it has at most {@link #MAX_LENGTH} characters.
     *
     * @param placement the pool that contains the Service's IPs, and its advertisements
     */
    public static String of(ServiceView service, Optional<Placement> placement, Unannounced decision) {
        boolean isLeftOut = decision.excluded().stream()
                .filter(excluded -> excluded.rule() == Exclusion.NO_LOCAL_ENDPOINT)
                .flatMap(excluded -> excluded.nodes().stream())
                .anyMatch(service::isLeftOutOn);
        return isLeftOut
                ? ofSharedIp(service.rankingIp(), service.sharedIp().orElseThrow())
                : shorten(items -> new AnnounceFailedMessage(service, placement, items).message(decision));
    }

    /** Returns the message for a Service that the nodes which announce its shared IP cannot serve. */
    public static String ofSharedIp(IpAddress ip, SharedIp shared) {
        return shorten(
                items -> "LB IP \"" + ip + "\" is shared, and no eligible node has endpoints of all its Services,"
                        + " so it is announced from a node without an endpoint of this one"
                        + (items == 0 ? "" : ": " + shared.describe(items)) + "; " + SharedIp.SUGGESTED_FIX);
    }

    private static String shorten(IntFunction<String> withItems) {
        for (int items = MAX_ITEMS; ; items--) {
            String message = withItems.apply(items);
            if (message.length() <= MAX_LENGTH || items == 0) {
                return message;
            }
        }
    }

    private String message(Unannounced decision) {
        String ip = "LB IP \"" + service.rankingIp() + "\"";
        return switch (decision.reason()) {
            case NO_CANDIDATE -> "no node can announce " + ip + ": " + exclusions(decision.excluded());
            case SHARED_IP_WITH_SERVICE_SELECTOR ->
                ip + " is not announced: the service has the annotation metallb.io/allow-shared-ip and one of its"
                        + " L2Advertisements has serviceSelectors, so two nodes could announce the same IP; "
                        + describe(
                                matchingAdvertisements(),
                                "selects services with",
                                AnnounceFailedMessage::serviceSelectors)
                        + "remove spec.serviceSelectors, or remove the annotation, which can change the service's IP";
            case NO_ENDPOINTS ->
                ip + " is not announced: the service has no ready endpoints; check that its Pods and their nodes are"
                        + " ready, and that its selector matches them";
            case IP_NOT_ALLOWED -> ip + " is not announced: no IPAddressPool contains it; add it to a pool";
            case NO_MATCHING_ADVERTISEMENT ->
                missingAdvertisement(
                        ip + placement.map(p -> " of pool \"" + p.pool() + "\"").orElse(""));
        };
    }

    private String missingAdvertisement(String ip) {
        if (poolAdvertisements().isEmpty()) {
            return "no advertisement covers " + ip + ": add the pool to spec.ipAddressPools of an L2Advertisement or"
                    + " a BGPAdvertisement, or create one that selects it; BGP also needs a BGPPeer";
        }
        return "no L2Advertisement covers " + ip + " for this service: "
                + describe(poolAdvertisements(), "selects only services with", AnnounceFailedMessage::serviceSelectors)
                + (service.sharesIp()
                        ? "remove spec.serviceSelectors, which cannot select a service with the annotation"
                                + " metallb.io/allow-shared-ip"
                        : "label the service, or change spec.serviceSelectors");
    }

    private String exclusions(List<Excluded> excluded) {
        if (excluded.isEmpty()) {
            return "the cluster has no nodes";
        }
        return excluded.stream().map(this::exclusion).collect(Collectors.joining("; "));
    }

    private String exclusion(Excluded excluded) {
        int count = excluded.nodes().size();
        String nodes = items > 0 ? join(excluded.nodes(), ", ") : count + (count == 1 ? " node" : " nodes");
        String fix = fix(excluded.rule());
        return excluded.rule() + ": " + nodes + (fix.isEmpty() ? "" : " (" + fix + ")");
    }

    private String fix(Exclusion rule) {
        return switch (rule) {
            case NETWORK_UNAVAILABLE -> "check the network plugin";
            case NOT_SELECTED ->
                describe(matchingAdvertisements(), "selects only nodes with", ad -> selectors(ad.nodeSelectors()))
                        + "label a node, or change spec.nodeSelectors";
            case NO_LOCAL_ENDPOINT -> "run a ready Pod of the service on one of these nodes";
            case NO_INTERFACE ->
                describe(matchingAdvertisements(), "allows only interface", Layer2Advertisement::interfaces)
                        + "create the interface or bring it up, or change spec.interfaces";
            default -> rule.remedy();
        };
    }

    /**
     * Names the advertisements that set a field, with the field's values, as in {@code Layer2Advertisement "big" allows
     * only interface ens192: }. Returns an empty string if there is nothing to name.
     */
    private String describe(
            List<Layer2Advertisement> advertisements, String verb, Function<Layer2Advertisement, List<String>> field) {
        List<String> clauses = advertisements.stream()
                .filter(ad -> !field.apply(ad).isEmpty())
                .map(ad -> "L2Advertisement \"" + ad.name() + "\" " + verb + " " + join(field.apply(ad), " or "))
                .toList();
        return clauses.isEmpty() || items == 0 ? "" : join(clauses, ", ") + ": ";
    }

    private List<Layer2Advertisement> poolAdvertisements() {
        return placement.map(Placement::advertisements).orElse(List.of());
    }

    private List<Layer2Advertisement> matchingAdvertisements() {
        List<Layer2Advertisement> matching = poolAdvertisements().stream()
                .filter(ad -> ad.selectsService(service.labels()))
                .toList();
        // None matches only under a rule set that ignores serviceSelectors, where all of them apply.
        return matching.isEmpty() ? poolAdvertisements() : matching;
    }

    private static List<String> serviceSelectors(Layer2Advertisement advertisement) {
        return selectors(advertisement.serviceSelectors());
    }

    private static List<String> selectors(List<LabelSelector> selectors) {
        return selectors.stream().map(selector -> "\"" + selector + "\"").toList();
    }

    private String join(List<String> values, String separator) {
        return Truncation.list(values.subList(0, Math.min(items, values.size())), values.size(), separator);
    }
}
