package dev.metallbj.lab.network;

import dev.metallbj.lab.linux.KernelFeature;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Injects partitions and packet loss on a bridge, with nftables rules of the bridge family. Each change replaces the
 * whole table in one transaction, so a partial rule set is never in effect. Thread-safe.
 */
final class Partitions {
    /**
     * The comment distinguishes these rules from those of {@link #cutFromControlPlane}, which {@link #pass} must keep.
     */
    private static final String DROP_PORT = "drop comment \"port\"";

    private final Namespace namespace;
    private final Set<String> ingress = new LinkedHashSet<>();
    private final Set<String> egress = new LinkedHashSet<>();
    private final Set<String> forward = new LinkedHashSet<>();
    private final Set<String> input = new LinkedHashSet<>();
    private final Set<String> output = new LinkedHashSet<>();

    Partitions(Namespace namespace) {
        this.namespace = namespace;
    }

    synchronized void cut(Host one, List<Host> others) {
        applyBetween(one, others, "drop");
    }

    private void applyBetween(Host one, List<Host> others, String rule) {
        for (Host other : others) {
            addOneWay(one, other, rule);
            addOneWay(other, one, rule);
        }
        apply();
    }

    synchronized void cutOneWay(Host from, Host to) {
        addOneWay(from, to, "drop");
        apply();
    }

    private void addOneWay(Host from, Host to, String rule) {
        for (SegmentPort a : from.ports()) {
            for (SegmentPort b : to.ports()) {
                forward.add("iifname \"" + a.bridgePort() + "\" oifname \"" + b.bridgePort() + "\" " + rule);
            }
        }
    }

    synchronized void block(Host one, List<Host> others, int port) {
        applyBetween(one, others, toPort(port));
    }

    synchronized void blockIp(Host one, List<Host> others) {
        applyBetween(one, others, "meta protocol { ip, ip6 } drop");
    }

    synchronized void loseOneWay(Host from, Host to, int percent) {
        addOneWay(from, to, share(percent));
        apply();
    }

    synchronized void dropArpBroadcasts(String ip) {
        forward.add("ether type arp ether daddr ff:ff:ff:ff:ff:ff arp operation request arp daddr ip " + ip + " drop");
        apply();
    }

    /** A neighbor advertisement has the MAC in an option of type 2 after the target (RFC 4861 section 4.4). */
    synchronized void dropForeignMacs(List<Host> hosts) {
        for (Host host : hosts) {
            for (SegmentPort port : host.ports()) {
                String mac = port.addresses().mac();
                String from = "ether saddr != " + mac + " ";
                forward.add(from + "arp saddr ether " + mac + " drop");
                forward.add(from + "icmpv6 type nd-neighbor-advert @th,192,8 2 @th,208,48 0x" + mac.replace(":", "")
                        + " drop");
            }
        }
        apply();
    }

    private static String share(int percent) {
        KernelFeature.require(KernelFeature.NFT_NUMGEN);
        return "numgen random mod 100 < " + percent + " drop";
    }

    private static String toPort(int port) {
        return "meta protocol { ip, ip6 } meta l4proto { tcp, udp } th dport " + port + " drop";
    }

    synchronized void lose(Host host, int percent) {
        addBothWays(host, share(percent));
        apply();
    }

    synchronized void block(Host host, int port) {
        addBothWays(host, toPort(port));
        apply();
    }

    synchronized void blockUdp(Host host, int port) {
        addBothWays(host, "meta protocol { ip, ip6 } udp dport " + port + " drop");
        apply();
    }

    /** Applies the rule to all frames from and to the host, including those of the control plane. */
    private void addBothWays(Host host, String rule) {
        host.ports().forEach(port -> editBothWays(port, rule, Set::add));
    }

    private void editBothWays(SegmentPort port, String rule, BiConsumer<Set<String>, String> edit) {
        String from = "iifname \"" + port.bridgePort() + "\" ";
        String to = "oifname \"" + port.bridgePort() + "\" ";
        edit.accept(forward, from + rule);
        edit.accept(forward, to + rule);
        edit.accept(input, from + rule);
        edit.accept(output, to + rule);
    }

    synchronized void drop(SegmentPort port) {
        editBothWays(port, DROP_PORT, Set::add);
        apply();
    }

    synchronized void pass(SegmentPort port) {
        editBothWays(port, DROP_PORT, Set::remove);
        apply();
    }

    synchronized void dropAll() {
        forward.add("drop");
        input.add("drop");
        output.add("drop");
        apply();
    }

    /**
     * The control plane is the bridge itself, so its frames pass the input and output hooks instead of the forward
     * hook.
     */
    synchronized void cutFromControlPlane(Host host) {
        for (SegmentPort port : host.ports()) {
            input.add("iifname \"" + port.bridgePort() + "\" drop");
            output.add("oifname \"" + port.bridgePort() + "\" drop");
        }
        apply();
    }

    /** Adds rules for the frames that enter the bridge, before it learns their source address. */
    synchronized void addIngress(List<String> rules) {
        ingress.addAll(rules);
        apply();
    }

    /** Adds rules for the frames that leave the bridge. */
    synchronized void addEgress(List<String> rules) {
        egress.addAll(rules);
        apply();
    }

    synchronized void heal() {
        ingress.clear();
        egress.clear();
        forward.clear();
        input.clear();
        output.clear();
        apply();
    }

    private void apply() {
        KernelFeature.require(KernelFeature.NF_TABLES, KernelFeature.NFT_BRIDGE);
        // Declare the table first, because deleting a table that does not exist is an error.
        String rules = "table bridge cuts\ndelete table bridge cuts\ntable bridge cuts {\n" + chain("forward", forward)
                + chain("input", input) + chain("output", output) + chain("prerouting", ingress)
                + chain("postrouting", egress) + "}\n";
        namespace.nft(rules);
    }

    private static String chain(String hook, Set<String> rules) {
        return "chain " + hook + " {\ntype filter hook " + hook + " priority 0; policy accept;\n"
                + String.join("\n", rules) + "\n}\n";
    }
}
