package dev.metallbj.lab.simulation.cluster;

import dev.metallbj.lab.simulation.network.Port;
import dev.metallbj.lab.simulation.network.Traffic;
import dev.metallbj.lab.simulation.time.Scheduler;
import dev.metallbj.memberlist.VirtualAgent;
import dev.metallbj.memberlist.VirtualNetwork;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Carries the gossip packets of all speakers to eth0. */
final class GossipNetwork implements VirtualNetwork {
    private final Scheduler scheduler;
    private final Map<InetAddress, Node> nodes = new HashMap<>();

    GossipNetwork(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    void add(Node node) {
        nodes.put(InetAddress.ofLiteral(node.address().toString()), node);
    }

    @Override
    public long nanoTime() {
        return scheduler.now();
    }

    @Override
    public void after(long delay, Runnable action) {
        scheduler.after(delay, action);
    }

    @Override
    public boolean send(Protocol protocol, InetAddress from, InetAddress to, Runnable arrival) {
        Node sender = node(from);
        Port source = sender.routePort();
        Port destination = node(to).managementPort();
        if (!sender.managementPort().hasSubnet() || !destination.hasSubnet()) {
            return false;
        }
        sender.kernel().resolve(source, destination);
        Traffic traffic = protocol == Protocol.UDP ? Traffic.GOSSIP_UDP : Traffic.GOSSIP_TCP;
        return source.segment().send(source, destination, traffic, arrival);
    }

    @Override
    public long delay(Channel channel, InetAddress from, InetAddress to) {
        return node(from).gossipDelay(channel, node(to));
    }

    @Override
    public Optional<VirtualAgent> agentAt(InetAddress address) {
        return node(address).speaker().map(SimulatedSpeaker::agent);
    }

    private Node node(InetAddress address) {
        return Objects.requireNonNull(nodes.get(address));
    }
}
