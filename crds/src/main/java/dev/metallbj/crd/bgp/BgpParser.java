package dev.metallbj.crd.bgp;

import static java.util.Objects.requireNonNullElse;

import dev.metallbj.config.ConfigProblem;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.Pool;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.config.bgp.BfdProfile;
import dev.metallbj.config.bgp.BgpConfig;
import dev.metallbj.config.bgp.Peer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Converts the BGP resources into the effective configuration of one node. Stateless and thread-safe.
 *
 * <p>An error affects only its object, which keeps its last valid version or is ignored. Advertisements with
 * conflicting route attributes and peers that use echo mode with IPv6 are reported but stay in effect, so that no
 * Service loses a route.
 */
public final class BgpParser {
    private record Candidate(Peer peer, FieldValidator fields) {}

    private final List<Pool> pools;
    private final Map<String, String> nodeLabels;
    private final BgpConfig before;
    private final List<FieldValidator> checked = new ArrayList<>();

    private BgpParser(List<Pool> pools, Map<String, String> nodeLabels, BgpConfig before) {
        this.pools = pools;
        this.nodeLabels = nodeLabels;
        this.before = before;
    }

    /**
     * Parses the resources. Problems of peers and advertisements that do not select the node are not reported.
     *
     * @param before the previous result for this node, or {@link BgpConfig#EMPTY}
     */
    public static ParsedBgp parse(
            BgpObjects objects, List<Pool> pools, Map<String, String> nodeLabels, BgpConfig before) {
        return new BgpParser(pools, nodeLabels, before).parseAll(objects);
    }

    /**
     * Reads an advertisement even if it is invalid, for callers that only need to know what it selects. Communities
     * that a Community object defines are omitted.
     */
    public static Advertisement readLeniently(BGPAdvertisement resource, List<Pool> pools) {
        return new BgpAdvertisementReader(resource, new FieldValidator(resource)).read(pools, new CommunityResolver());
    }

    /** Reads the node selectors of a peer, even if it is invalid. */
    public static List<LabelSelector> readNodeSelectors(BGPPeer resource) {
        return new FieldValidator(resource)
                .selectors(FieldValidator.NODE_SELECTORS, resource.getSpec().nodeSelectors());
    }

    private ParsedBgp parseAll(BgpObjects objects) {
        Map<String, BfdProfile> profiles = readProfiles(objects.profiles());
        CommunityResolver names = new CommunityResolver();
        for (Community resource : sortByAge(objects.communities())) {
            FieldValidator fields = new FieldValidator(resource);
            checked.add(fields);
            names.define(resource, fields);
        }
        List<Advertisement> advertisements = readAdvertisements(objects.advertisements(), names);
        List<Peer> peers = deduplicateConnections(readPeers(objects, profiles), advertisements);
        return new ParsedBgp(
                new BgpConfig(peers, advertisements),
                checked.stream().flatMap(fields -> fields.problems().stream()).toList(),
                checked.stream().flatMap(fields -> fields.warnings().stream()).toList());
    }

    private Map<String, BfdProfile> readProfiles(List<BFDProfile> resources) {
        Map<String, BfdProfile> profiles = new HashMap<>();
        for (BFDProfile resource : sortByAge(resources)) {
            FieldValidator fields = new FieldValidator(resource);
            checked.add(fields);
            BfdProfile read = BfdProfileReader.read(resource, fields);
            (fields.problems().isEmpty() ? Optional.of(read) : lastProfile(read.name()))
                    .ifPresent(profile -> profiles.put(profile.name(), profile));
        }
        return profiles;
    }

    private List<Advertisement> readAdvertisements(List<BGPAdvertisement> resources, CommunityResolver names) {
        List<Advertisement> effective = new ArrayList<>();
        for (BGPAdvertisement resource : sortByAge(resources)) {
            FieldValidator fields = new FieldValidator(resource);
            Advertisement read = new BgpAdvertisementReader(resource, fields).read(pools, names);
            if (fields.excludes(read.nodeSelectors(), nodeLabels)) {
                continue;
            }
            checked.add(fields);
            if (!fields.problems().isEmpty()) {
                usableVersion(read, fields).ifPresent(effective::add);
                continue;
            }
            for (Advertisement other : effective) {
                Optional<Pool> conflicting = ConflictRules.conflictingPool(read, other, pools);
                if (conflicting.isPresent()) {
                    ConflictRules.rejectAttributes(read, other, conflicting.get(), fields);
                    break;
                }
            }
            effective.add(read);
        }
        effective.sort(Comparator.comparing(Advertisement::name));
        return effective;
    }

    /**
     * Returns what replaces an invalid advertisement. If only its aggregates are too large, and it was not edited to
     * enlarge them, the mistake is in a pool. It then stays in effect, and the speaker skips the entries that it
     * {@linkplain Advertisement#exceeds exceeds}.
     */
    private Optional<Advertisement> usableVersion(Advertisement read, FieldValidator fields) {
        Optional<Advertisement> last = lastAdvertisement(read.name());
        boolean isOtherwiseValid = fields.problems().stream()
                .allMatch(problem -> problem.rule() == ConfigProblem.Rule.AGGREGATE_TOO_LARGE);
        boolean wasEnlarged = last.filter(old -> read.aggregationLength() < old.aggregationLength()
                        || read.aggregationLengthV6() < old.aggregationLengthV6())
                .isPresent();
        return isOtherwiseValid && !wasEnlarged ? Optional.of(read) : last;
    }

    private List<Candidate> readPeers(BgpObjects objects, Map<String, BfdProfile> profiles) {
        List<Candidate> candidates = new ArrayList<>();
        for (BGPPeer resource : sortByAge(objects.peers())) {
            FieldValidator fields = new FieldValidator(resource);
            Peer read = new PeerReader(resource, fields).read(profiles, objects.secrets());
            if (!fields.excludes(read.nodeSelectors(), nodeLabels)) {
                checked.add(fields);
                (fields.problems().isEmpty() ? Optional.of(read) : lastPeer(read.name()))
                        .ifPresent(peer -> candidates.add(new Candidate(peer, fields)));
            }
        }
        return candidates;
    }

    /** Keeps one peer for each connection. A peer that already uses the connection has priority. */
    private List<Peer> deduplicateConnections(List<Candidate> candidates, List<Advertisement> advertisements) {
        candidates.sort(Comparator.comparing(candidate -> isNewConnection(candidate.peer())));
        List<Peer> effective = new ArrayList<>();
        for (Candidate candidate : candidates) {
            Peer peer = candidate.peer();
            Optional<Peer> holder = holder(peer, effective);
            if (holder.isPresent()) {
                ConflictRules.rejectConnection(peer, holder.get(), candidate.fields());
                lastPeer(peer.name())
                        .filter(last -> holder(last, effective).isEmpty())
                        .ifPresent(effective::add);
            } else {
                ConflictRules.checkEcho(peer, advertisements, pools, candidate.fields());
                effective.add(peer);
            }
        }
        effective.sort(Comparator.comparing(Peer::name));
        return effective;
    }

    private boolean isNewConnection(Peer peer) {
        return lastPeer(peer.name())
                .filter(last -> ConflictRules.sameConnection(last, peer))
                .isEmpty();
    }

    private static Optional<Peer> holder(Peer peer, List<Peer> effective) {
        return effective.stream()
                .filter(other -> ConflictRules.sameConnection(peer, other))
                .findFirst();
    }

    private Optional<BfdProfile> lastProfile(String name) {
        return before.peers().stream()
                .flatMap(peer -> peer.bfd().stream())
                .filter(last -> last.name().equals(name))
                .findFirst();
    }

    private Optional<Peer> lastPeer(String name) {
        return before.peers().stream()
                .filter(last ->
                        last.name().equals(name) && LabelSelector.matchesAnyOrEmpty(last.nodeSelectors(), nodeLabels))
                .findFirst();
    }

    private Optional<Advertisement> lastAdvertisement(String name) {
        return before.advertisements().stream()
                .filter(last ->
                        last.name().equals(name) && LabelSelector.matchesAnyOrEmpty(last.nodeSelectors(), nodeLabels))
                .findFirst();
    }

    // A conflict is attributed to the newer object. Sorting also keeps the messages stable, because a cache has no
    // order.
    private static <T extends BgpResource<?>> List<T> sortByAge(List<T> resources) {
        Comparator<T> age = Comparator.comparing(
                resource -> requireNonNullElse(resource.getMetadata().getCreationTimestamp(), ""));
        return resources.stream()
                .sorted(age.thenComparing(resource -> resource.name()))
                .toList();
    }
}
