package dev.metallbj.controller.doctor;

import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.controller.overview.About;
import dev.metallbj.controller.overview.Level;
import dev.metallbj.controller.overview.Words;
import dev.metallbj.controller.overview.bgp.Sessions;
import dev.metallbj.controller.overview.seen.SeenBgp;
import dev.metallbj.controller.overview.seen.SeenSession;
import dev.metallbj.controller.overview.seen.SeenState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Whether BGP's objects fit together, and its sessions are up. */
final class BgpCheck {
    /** By then speakers have tried a new peer, and reported how it went. */
    private static final Duration TO_CONNECT = Duration.ofSeconds(30);

    /** Different reasons that are told for one peer. */
    private static final int REASONS = 3;

    private BgpCheck() {}

    static void look(Patient patient) {
        SeenBgp bgp = patient.seen().bgp();
        Sessions.byPeer(patient.seen()).forEach((peer, sessions) -> {
            if (!sessions.isEmpty()) {
                down(patient, peer, sessions);
            } else if (bgp.isComplete()
                    && patient.hasLasted(bgp.peers().getOrDefault(peer, Instant.EPOCH), TO_CONNECT)) {
                unused(patient, peer);
            }
        });
        if (bgp.isComplete()) {
            bgp.advertisements().forEach(one -> peersOf(patient, one));
        }
        if (bgp.isUsed()) {
            refused(patient);
        }
    }

    private static void down(Patient patient, String peer, List<SeenSession> sessions) {
        Map<String, List<String>> byReason = new LinkedHashMap<>();
        for (SeenSession one : sessions) {
            if (!one.isUp() && (!one.reason().isEmpty() || patient.hasLasted(one.since(), TO_CONNECT))) {
                byReason.computeIfAbsent(
                                one.reason().isEmpty() ? "it stays in state " + one.state() : one.reason(),
                                _ -> new ArrayList<>())
                        .add(one.node());
            }
        }
        int count = byReason.values().stream().mapToInt(List::size).sum();
        if (count > 0) {
            patient.has(
                    Sessions.level(sessions),
                    "session-down",
                    new About("BGPPeer", peer),
                    Words.count(count, "BGP session") + " of " + sessions.size() + " with " + peer
                            + (count == 1 ? " is down" : " are down"),
                    byReason.entrySet().stream()
                            .limit(REASONS)
                            .map(one -> "From " + Words.list(one.getValue()) + ": " + one.getKey())
                            .collect(Collectors.joining(". ")),
                    "Correct the BGPPeer or the router; the speakers try again by themselves. All sessions: "
                            + patient.kubectl() + " get bgpsessionstates");
        }
    }

    private static void unused(Patient patient, String peer) {
        patient.has(
                Level.WARNING,
                "no-session",
                new About("BGPPeer", peer),
                "No node has a session with " + peer,
                "No ready speaker reports one, so this router learns no route",
                "Check that spec.nodeSelectors selects a node and that the speakers do not run with --bgp=false: "
                        + patient.kubectl() + " describe bgppeer " + peer);
    }

    private static void peersOf(Patient patient, Advertisement advertisement) {
        Set<String> existing = patient.seen().bgp().peers().keySet();
        List<String> unknown = advertisement.peers().stream()
                .filter(peer -> !existing.contains(peer))
                .toList();
        if (existing.isEmpty() || !unknown.isEmpty()) {
            About about = new About("BGPAdvertisement", advertisement.name());
            patient.has(
                    Level.WARNING,
                    "no-peer",
                    about,
                    about + " lacks a peer",
                    unknown.isEmpty()
                            ? "There is no BGPPeer in this namespace, so it is announced to nobody"
                            : "spec.peers has " + Words.sorted(unknown)
                                    + ", and there is no BGPPeer of that name in this namespace",
                    unknown.isEmpty() ? "Create a BGPPeer for your router" : "Correct the name, or create the BGPPeer");
        }
    }

    /** Only speakers read BGP's objects whole. What the controller refuses too is a finding about the pools. */
    private static void refused(Patient patient) {
        List<SeenState> invalid = patient.seen().states().values().stream()
                .filter(state -> !state.isValid().orElse(true))
                .sorted(Comparator.comparing(SeenState::node))
                .toList();
        Map<String, List<String>> byProblem = new TreeMap<>();
        invalid.stream()
                .filter(state -> patient.speaker(state.node()).isPresent())
                .forEach(state -> byProblem
                        .computeIfAbsent(state.problem(), _ -> new ArrayList<>())
                        .add(state.node()));
        invalid.stream()
                .filter(state -> state.node().isEmpty())
                .map(SeenState::problem)
                .forEach(byProblem::remove);
        byProblem.forEach((problem, nodes) -> patient.has(
                Level.ERROR,
                "speaker-configuration",
                About.node(nodes.getFirst()),
                "Speakers cannot use an object",
                "On " + Words.list(nodes) + ": " + problem,
                "Correct the object that is named; until then its last good form holds, if it had one"));
    }
}
