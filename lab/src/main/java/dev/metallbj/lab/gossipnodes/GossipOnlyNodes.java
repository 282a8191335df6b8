package dev.metallbj.lab.gossipnodes;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.election.RuleNegotiation;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.gossip.GossipMember;
import dev.metallbj.lab.network.AddressPlan;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.membership.SpeakerPod;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Adds nodes to a lab whose speakers only gossip. They use the real agent, key and sockets, and have Node and Pod
 * objects. Each has its own IP and advertises its own MAC, but all share one host, which announces no Service.
 *
 * <p>The nodes are named {@code crowd-1} and so on, and use the address plan's entries for additional clients. Not
 * thread-safe.
 */
public final class GossipOnlyNodes implements AutoCloseable {
    /** The number of entries in the address plan. */
    public static final int MAX_NODES = 99;

    private static final String INTERFACE = "eth0";

    private final Lab lab;
    private final Host host;
    private final List<LabNode> nodes = new ArrayList<>();
    private final Map<LabNode, GossipMember> members = new LinkedHashMap<>();
    private final Set<LabNode> poweredOff = new HashSet<>();

    /** Creates the host and the objects of 1 to {@link #MAX_NODES} nodes, without starting gossip. */
    public GossipOnlyNodes(Lab lab, int count) {
        if (count < 1 || count > MAX_NODES) {
            throw new IllegalArgumentException("expected 1 to " + MAX_NODES + " nodes, not " + count);
        }
        this.lab = lab;
        this.host = lab.segment().addClient("crowd", 1);
        List<String> more = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            AddressPlan.Addresses addresses = AddressPlan.client(i);
            if (i > 1) {
                more.add("addr add " + addresses.v4() + "/24 dev " + INTERFACE);
            }
            LabNode node = new LabNode("crowd-" + i, addresses, lab.kubernetes());
            node.register(Map.of());
            node.addSpeakerPod(lab.namespace());
            nodes.add(node);
        }
        host.namespace().ipBatch(more);
        // Keeps the other addresses when the primary one is deleted.
        host.namespace().sysctl("ipv4/conf/all/promote_secondaries", "1");
        lab.run().onClose(this);
    }

    /** Returns the nodes in numerical order. */
    public List<LabNode> nodes() {
        return List.copyOf(nodes);
    }

    /** Starts all members, one at a time. */
    public void startAll() {
        nodes.forEach(this::start);
    }

    /** Restores the node's address if it was cut, and starts its member, which joins the group. */
    public void start(LabNode node) {
        if (poweredOff.remove(node)) {
            host.namespace().ip("addr", "add", prefix(node), "dev", INTERFACE);
        }
        IpAddress address = address(node);
        MemberMeta.Reach reach = new MemberMeta.Reach(
                Set.of(IpFamily.values()),
                List.of(
                        NetworkDigest.containing(address, 24),
                        NetworkDigest.containing(
                                IpAddress.parse(node.addresses().v6()), 64)));
        MemberMeta meta = new MemberMeta(
                RuleNegotiation.NEWEST,
                RuleNegotiation.NEWEST,
                false,
                List.of(new MemberMeta.Interface(
                        INTERFACE,
                        MacAddress.parse(node.addresses().mac()),
                        Optional.of(reach),
                        Optional.empty(),
                        false)),
                false);
        List<SpeakerPod> pods = pods();
        // The member's thread and sockets inherit the network namespace of the thread that starts it.
        GossipMember member = host.namespace()
                .call(() -> new GossipMember(node.name(), address, lab.gossip().encryption(), meta, () -> pods));
        members.put(node, member);
    }

    private static String prefix(LabNode node) {
        return node.addresses().v4() + "/24";
    }

    private static IpAddress address(LabNode node) {
        return IpAddress.parse(node.addresses().v4());
    }

    /** Returns the Pods of all speakers, including the real ones. */
    private List<SpeakerPod> pods() {
        List<SpeakerPod> pods = new ArrayList<>();
        List<LabNode> all = new ArrayList<>(lab.nodes());
        all.addAll(nodes);
        all.forEach(node -> pods.add(new SpeakerPod(node.name(), List.of(address(node)), "")));
        return List.copyOf(pods);
    }

    /** Simulates a power failure: the node sends nothing, not even ICMP port unreachable. Its API objects remain. */
    public void cut(LabNode node) {
        host.namespace().ip("addr", "del", prefix(node), "dev", INTERFACE);
        poweredOff.add(node);
        member(node).close();
    }

    private GossipMember member(LabNode node) {
        GossipMember member = members.remove(node);
        if (member == null) {
            throw new IllegalArgumentException("no member of " + node + " is running");
        }
        return member;
    }

    /** Stops all members without a leave message. */
    @Override
    public void close() {
        members.values().forEach(GossipMember::close);
        members.clear();
    }
}
