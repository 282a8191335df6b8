package dev.metallbj.crd.bgp;

import static java.util.Objects.requireNonNullElse;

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
 * Turns BGP's objects into what is in force on one node. A function: no state, any thread.
 *
 * <p>An error belongs to its object, which keeps its last good form or is ignored; the rest takes effect. Advertisements that clash in local
 * preference, and a peer with echo mode for IPv6, are named and stay in force: nobody loses a route over that.
 */
public final class BgpParser {
    private record Candidate(Peer peer, Fields fields) {}

    private final List<Pool> pools;
    private final Map<String, String> nodeLabels;
    private final BgpConfig before;
    private final List<Fields> checked = new ArrayList<>();

    private BgpParser(List<Pool> pools, Map<String, String> nodeLabels, BgpConfig before) {
        this.pools = pools;
        this.nodeLabels = nodeLabels;
        this.before = before;
    }

    /**
     * Nothing is said of peers and advertisements that do not select the node.
     *
     * @param before the last result for this node, or {@link BgpConfig#EMPTY}
     */
    public static ParsedBgp parse(
            BgpObjects objects, List<Pool> pools, Map<String, String> nodeLabels, BgpConfig before) {
        return new BgpParser(pools, nodeLabels, before).parseAll(objects);
    }

    private ParsedBgp parseAll(BgpObjects objects) {
        Map<String, BfdProfile> profiles = readProfiles(objects.profiles());
        CommunityNames names = new CommunityNames();
        for (Community resource : byAge(objects.communities())) {
            Fields fields = new Fields(resource);
            checked.add(fields);
            names.define(resource, fields);
        }
        List<Advertisement> advertisements = readAdvertisements(objects.advertisements(), names);
        List<Peer> peers = oneForEachConnection(readPeers(objects, profiles), advertisements);
        return new ParsedBgp(
                new BgpConfig(peers, advertisements),
                checked.stream().flatMap(fields -> fields.problems().stream()).toList(),
                checked.stream().flatMap(fields -> fields.warnings().stream()).toList());
    }

    private Map<String, BfdProfile> readProfiles(List<BFDProfile> resources) {
        Map<String, BfdProfile> profiles = new HashMap<>();
        for (BFDProfile resource : byAge(resources)) {
            Fields fields = new Fields(resource);
            checked.add(fields);
            BfdProfile read = ProfileReader.read(resource, fields);
            (fields.problems().isEmpty() ? Optional.of(read) : lastProfile(read.name()))
                    .ifPresent(profile -> profiles.put(profile.name(), profile));
        }
        return profiles;
    }

    private List<Advertisement> readAdvertisements(List<BGPAdvertisement> resources, CommunityNames names) {
        List<Advertisement> inForce = new ArrayList<>();
        for (BGPAdvertisement resource : byAge(resources)) {
            Fields fields = new Fields(resource);
            Advertisement read = new BgpAdvertisementReader(resource, fields).read(pools, names);
            if (fields.excludes(read.nodeSelectors(), nodeLabels)) {
                continue;
            }
            checked.add(fields);
            if (!fields.problems().isEmpty()) {
                lastAdvertisement(read.name()).ifPresent(inForce::add);
                continue;
            }
            for (Advertisement other : inForce) {
                Optional<Pool> contested = Clashes.contestedPool(read, other, pools);
                if (contested.isPresent()) {
                    Clashes.refuseLocalPref(read, other, contested.get(), fields);
                    break;
                }
            }
            inForce.add(read);
        }
        inForce.sort(Comparator.comparing(Advertisement::name));
        return inForce;
    }

    private List<Candidate> readPeers(BgpObjects objects, Map<String, BfdProfile> profiles) {
        List<Candidate> candidates = new ArrayList<>();
        for (BGPPeer resource : byAge(objects.peers())) {
            Fields fields = new Fields(resource);
            Peer read = new PeerReader(resource, fields).read(profiles, objects.secrets());
            if (!fields.excludes(read.nodeSelectors(), nodeLabels)) {
                checked.add(fields);
                (fields.problems().isEmpty() ? Optional.of(read) : lastPeer(read.name()))
                        .ifPresent(peer -> candidates.add(new Candidate(peer, fields)));
            }
        }
        return candidates;
    }

    /** The peer that has a connection keeps it. */
    private List<Peer> oneForEachConnection(List<Candidate> candidates, List<Advertisement> advertisements) {
        candidates.sort(Comparator.comparing(candidate -> isNewConnection(candidate.peer())));
        List<Peer> inForce = new ArrayList<>();
        for (Candidate candidate : candidates) {
            Peer peer = candidate.peer();
            Optional<Peer> holder = holder(peer, inForce);
            if (holder.isPresent()) {
                Clashes.refuseConnection(peer, holder.get(), candidate.fields());
                lastPeer(peer.name())
                        .filter(last -> holder(last, inForce).isEmpty())
                        .ifPresent(inForce::add);
            } else {
                Clashes.checkEcho(peer, advertisements, pools, candidate.fields());
                inForce.add(peer);
            }
        }
        inForce.sort(Comparator.comparing(Peer::name));
        return inForce;
    }

    private boolean isNewConnection(Peer peer) {
        return lastPeer(peer.name())
                .filter(last -> Clashes.sameConnection(last, peer))
                .isEmpty();
    }

    private static Optional<Peer> holder(Peer peer, List<Peer> inForce) {
        return inForce.stream()
                .filter(other -> Clashes.sameConnection(peer, other))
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
                .filter(last -> last.name().equals(name) && LabelSelector.anyOrNone(last.nodeSelectors(), nodeLabels))
                .findFirst();
    }

    private Optional<Advertisement> lastAdvertisement(String name) {
        return before.advertisements().stream()
                .filter(last -> last.name().equals(name) && LabelSelector.anyOrNone(last.nodeSelectors(), nodeLabels))
                .findFirst()
                .map(last -> BgpAdvertisementReader.withinPools(last, pools));
    }

    // Of two that clash the newer is at fault; and a cache has no order, but the messages must have one.
    private static <T extends BgpResource<?>> List<T> byAge(List<T> resources) {
        Comparator<T> age = Comparator.comparing(
                resource -> requireNonNullElse(resource.getMetadata().getCreationTimestamp(), ""));
        return resources.stream()
                .sorted(age.thenComparing(resource -> resource.name()))
                .toList();
    }
}
