package dev.metallbj.controller.doctor;

import dev.metallbj.controller.overview.About;
import dev.metallbj.controller.overview.Level;
import dev.metallbj.controller.overview.Words;
import dev.metallbj.controller.overview.seen.SeenNode;
import dev.metallbj.controller.overview.seen.SeenService;
import dev.metallbj.controller.overview.seen.SeenSpeaker;
import dev.metallbj.controller.overview.seen.SeenState;
import dev.metallbj.controller.overview.seen.SeenState.SeenProblem;
import dev.metallbj.controller.overview.seen.SeenState.Severity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** What speakers have found at their nodes: gossip, keys, ports, kernel parameters, addresses that somebody else has. */
final class ReportCheck {
    /** If more nodes say the same of the same, it is one finding. */
    private static final int FEW = 3;

    /** What is said of a node by others, and follows from its speaker's absence. */
    private static final Set<String> OF_PEERS = Set.of("GossipPeerSilent", "GossipUdpBlocked", "GossipTcpBlocked");

    private static final Set<String> OF_ADDRESSES = Set.of("AddressConflict", "DuplicateAnswer");

    private static final Map<String, String> TITLES = Map.ofEntries(
            Map.entry("GossipPeerSilent", "Gossip does not reach a speaker"),
            Map.entry("GossipUdpBlocked", "Gossip passes by TCP only"),
            Map.entry("GossipTcpBlocked", "Gossip passes by UDP only"),
            Map.entry("GossipWrongKey", "Speakers have different keys"),
            Map.entry("GossipNotEncrypted", "A speaker has no key"),
            Map.entry("GossipNoKey", "A speaker has no key"),
            Map.entry("GossipNameConflict", "Two speakers have one name"),
            Map.entry("GossipBindFailed", "The port of gossip cannot be opened"),
            Map.entry("GossipExchangeRefused", "Speakers do not understand each other"),
            Map.entry("GossipStrangers", "Strangers take part in gossip"),
            Map.entry("GossipBadConfig", "The file of gossip's parameters is wrong"),
            Map.entry("GossipAddressGone", "A speaker gossips at an address that its node has lost"),
            Map.entry("IpvsWithoutStrictArp", "kube-proxy runs without strictARP"),
            Map.entry("KernelAnswers", "A kernel answers by itself"),
            Map.entry("ReversePathFilter", "rp_filter drops packets of clients"),
            Map.entry("AddressConflict", "Another machine has an address of a Service"),
            Map.entry("DuplicateAnswer", "Two nodes answer for an address"),
            Map.entry("FramesBlocked", "The switch drops frames in another node's name"));

    /** By then a speaker has written what keeps it. */
    private static final Duration LONG_START = Duration.ofSeconds(45);

    private record Topic(String kind, String subject) {}

    private ReportCheck() {}

    static void look(Patient patient) {
        Map<Topic, Map<String, SeenProblem>> topics = new LinkedHashMap<>();
        // What a speaker has said last that is gone may be over.
        for (SeenState state : patient.seen().states().values()) {
            if (isCurrent(patient, state.node())) {
                for (SeenProblem one : state.problems()) {
                    if (one.severity() != Severity.HINT
                            && !followsFromAbsence(patient, one)
                            && !followsFromGossip(state, one)) {
                        topics.computeIfAbsent(new Topic(one.kind(), one.subject()), _ -> new TreeMap<>())
                                .put(state.node(), one);
                    }
                }
            }
        }
        Map<String, List<String>> holders = holders(patient, topics.keySet());
        topics.forEach((topic, byNode) -> {
            List<String> services = holders.getOrDefault(topic.subject(), List.of());
            String subject = topic.subject() + (services.isEmpty() ? "" : " of " + Words.sorted(services));
            if (byNode.size() > FEW) {
                SeenProblem first = byNode.values().iterator().next();
                tell(patient, About.CLUSTER, topic, "Nodes " + Words.sorted(byNode.keySet()) + ", " + subject, first);
            } else {
                byNode.forEach((node, problem) ->
                        tell(patient, About.node(node), topic, "Node " + node + ", " + subject, problem));
            }
        });
    }

    /** The Services of the contested addresses: a speaker names the address, and people look for the Service. */
    private static Map<String, List<String>> holders(Patient patient, Set<Topic> topics) {
        Map<String, List<String>> holders = new HashMap<>();
        topics.stream()
                .filter(topic -> OF_ADDRESSES.contains(topic.kind()))
                .forEach(topic -> holders.put(topic.subject(), new ArrayList<>()));
        if (!holders.isEmpty()) {
            for (SeenService service : patient.seen().services().values()) {
                service.addresses().stream()
                        .map(holders::get)
                        .filter(Objects::nonNull)
                        .forEach(names -> names.add(service.key().toString()));
            }
        }
        return holders;
    }

    /** Also one that does not get ready tells why, as long as it runs. */
    private static boolean isCurrent(Patient patient, String node) {
        SeenSpeaker speaker = patient.seen().speakers().get(node);
        return speaker != null
                && (speaker.isReady() || speaker.problem().isEmpty() && patient.hasLasted(speaker.since(), LONG_START));
    }

    private static void tell(Patient patient, About about, Topic topic, String where, SeenProblem problem) {
        patient.has(
                problem.severity() == Severity.ERROR ? Level.ERROR : Level.WARNING,
                topic.kind() + "/" + topic.subject(),
                about,
                TITLES.getOrDefault(topic.kind(), topic.kind()),
                where + ": " + problem.text(),
                problem.remedy());
    }

    /** Whether frames have passed is told by gossip, in packets. */
    private static boolean followsFromGossip(SeenState state, SeenProblem problem) {
        return problem.kind().equals("FramesBlocked")
                && state.problems().stream().anyMatch(one -> one.kind().equals("GossipUdpBlocked"));
    }

    /** That a speaker is not there is a finding of its own, or normal while it is replaced. */
    private static boolean followsFromAbsence(Patient patient, SeenProblem problem) {
        SeenNode node = patient.seen().nodes().get(problem.subject());
        return OF_PEERS.contains(problem.kind())
                && node != null
                && (!node.isReady() || patient.speaker(node.name()).isEmpty());
    }
}
