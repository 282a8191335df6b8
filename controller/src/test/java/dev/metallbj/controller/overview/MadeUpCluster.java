package dev.metallbj.controller.overview;

import dev.metallbj.config.Config;
import dev.metallbj.config.HomeNode;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpRange;
import dev.metallbj.config.L2Advertisement;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.overview.seen.Installation;
import dev.metallbj.controller.overview.seen.MissingRight;
import dev.metallbj.controller.overview.seen.SeenAnnouncement;
import dev.metallbj.controller.overview.seen.SeenBgp;
import dev.metallbj.controller.overview.seen.SeenEvent;
import dev.metallbj.controller.overview.seen.SeenEvent.SeenMove;
import dev.metallbj.controller.overview.seen.SeenNode;
import dev.metallbj.controller.overview.seen.SeenPool;
import dev.metallbj.controller.overview.seen.SeenService;
import dev.metallbj.controller.overview.seen.SeenSpeaker;
import dev.metallbj.controller.overview.seen.SeenState;
import dev.metallbj.controller.overview.seen.SeenState.SeenLink;
import dev.metallbj.election.Endpoints;
import dev.metallbj.election.NodeView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** A cluster of nodes a, b and c, to be changed by tests. */
public final class MadeUpCluster {
    /** When it begins. */
    public static final Instant START = Instant.parse("2026-01-01T10:00:00Z");

    public Instant now = START;
    public final Map<String, SeenNode> nodes = new TreeMap<>();
    public final Map<String, SeenSpeaker> speakers = new TreeMap<>();
    public final Map<String, SeenState> states = new TreeMap<>();
    public final Map<ServiceKey, SeenService> services = new HashMap<>();
    public final Map<ServiceKey, List<SeenAnnouncement>> announcements = new HashMap<>();
    public final Map<ServiceKey, Endpoints> endpoints = new HashMap<>();
    public final List<SeenEvent> events = new ArrayList<>();
    public final List<MissingRight> missing = new ArrayList<>();
    public SeenBgp bgp = SeenBgp.NONE;
    public boolean hasLayer2 = true;

    public MadeUpCluster() {
        for (String name : List.of("a", "b", "c")) {
            node(name, true, false, Map.of());
            speaker(name, true);
            states.put(
                    name,
                    new SeenState(
                            "speaker-" + name,
                            name,
                            Optional.of(true),
                            "",
                            List.of(),
                            "1.0.0",
                            List.of(new SeenLink("eth0", "02:00:00:00:00:0" + name, true)),
                            List.of()));
        }
    }

    public void node(String name, boolean isReady, boolean isCordoned, Map<String, String> labels) {
        nodes.put(name, new SeenNode(new NodeView(name, labels, false, isCordoned), isReady, List.of()));
    }

    public void speaker(String node, boolean isReady) {
        speakers.put(node, new SeenSpeaker("speaker-" + node, node, "1.0.0", isReady, "", START));
    }

    /** A Service with an address, at home on a node. */
    public ServiceKey service(String name, String address, String home) {
        ServiceKey key = new ServiceKey("shop", name);
        services.put(
                key,
                new SeenService(
                        key,
                        Map.of(),
                        List.of(address),
                        "home",
                        home.isEmpty() ? Optional.empty() : Optional.of(new HomeNode(home, 1)),
                        false,
                        false,
                        "",
                        ""));
        return key;
    }

    /** A Service without an address. */
    public ServiceKey waiting(String name, String why, String reason) {
        ServiceKey key = new ServiceKey("shop", name);
        services.put(key, new SeenService(key, Map.of(), List.of(), "", Optional.empty(), false, false, why, reason));
        return key;
    }

    /** The Service as one with {@code allow-shared-ip}. */
    public void share(ServiceKey key) {
        services.computeIfPresent(
                key,
                (_, one) -> new SeenService(
                        key, one.labels(), one.addresses(), one.pool(), one.home(), one.isLocal(), true, "", ""));
    }

    /** The Service as one with {@code externalTrafficPolicy: Local}, and where it has endpoints. */
    public void local(ServiceKey key, String... nodesWithEndpoint) {
        services.computeIfPresent(
                key,
                (_, one) -> new SeenService(
                        key, one.labels(), one.addresses(), one.pool(), one.home(), true, one.sharesIp(), "", ""));
        endpoints.put(key, new Endpoints(nodesWithEndpoint.length > 0, Set.of(nodesWithEndpoint)));
    }

    public void announce(ServiceKey key, String node) {
        announcements.put(key, List.of(new SeenAnnouncement(node, List.of("eth0"), START)));
    }

    /** An Event about a move. */
    public void moved(ServiceKey key, String from, String to, String cause, long silentMillis) {
        events.addFirst(new SeenEvent(
                now,
                false,
                "Service",
                key.toString(),
                "nodeAssigned",
                "announcing from node \"" + to + "\"",
                Optional.of(new SeenMove(from, to, cause, silentMillis))));
    }

    public Observed seen() {
        IpRange range = new IpRange(IpAddress.parse("192.0.2.0"), IpAddress.parse("192.0.2.255"));
        return new Observed(
                now,
                new Installation("1.0.0", "metallb-system", Map.of(), List.of()),
                nodes,
                speakers,
                new Config(
                        List.of(new Pool("home", Map.of(), List.of(range), true, false, Optional.empty())),
                        !hasLayer2
                                ? List.of()
                                : List.of(new L2Advertisement(
                                        "all", List.of(), List.of(), List.of(), List.of(), List.of(), List.of()))),
                Map.of("home", new SeenPool(services.size(), 256 - services.size(), 0, 0)),
                services,
                announcements,
                states,
                events,
                endpoints,
                missing,
                bgp);
    }
}
