package dev.metallbj.lab.doctor;

import static dev.metallbj.lab.doctor.Fault.Impact.DEGRADED;
import static dev.metallbj.lab.doctor.Fault.Impact.OUTAGE;
import static dev.metallbj.lab.doctor.Fault.error;
import static dev.metallbj.lab.doctor.Fault.warning;
import static dev.metallbj.lab.doctor.FaultCluster.BYSTANDER_IP;
import static dev.metallbj.lab.doctor.FaultCluster.MAIN_ADDRESSES;
import static dev.metallbj.lab.doctor.FaultCluster.NAMESPACE;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.crd.ConfigurationState;
import dev.metallbj.crd.ConfigurationState.Condition;
import dev.metallbj.crd.ConfigurationState.ConditionStatus;
import dev.metallbj.election.NodeView;
import dev.metallbj.lab.GossipSetup;
import dev.metallbj.lab.network.AddressPlan;
import dev.metallbj.lab.run.Await;
import dev.metallbj.runtime.report.StatusPatch;
import io.fabric8.kubernetes.api.model.Taint;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The table of faults. Each inner list is caused together and fixed together. Most have one fault; faults that take
 * long to appear or to clear, and that do not interfere with each other, share their waiting time.
 */
final class Faults {
    private static final String POOL_ANNOTATION = "metallb.io/address-pool";
    private static final String IP_ANNOTATION = "metallb.io/loadBalancerIPs";
    private static final String NAT_ADDRESS = "203.0.113.250";
    private static final String LEASED_ADDRESS = "198.51.100.99";
    private static final String POD_SECURITY_LABEL = "pod-security.kubernetes.io/enforce";

    private static final String EXTERNAL_IP_SERVICE = """
            apiVersion: v1
            kind: Service
            metadata: {name: listed, namespace: default}
            spec: {externalIPs: [ADDRESS], ports: [{port: 80}]}
            """;

    private Faults() {}

    /** Returns the faults in Kubernetes objects. */
    static List<List<Fault>> inObjects() {
        Stream<Fault> single = Stream.of(advertisements(), allocation(), endpointsAndNodes(), bgp())
                .flatMap(List::stream);
        return Stream.concat(single.map(List::of), Stream.of(installation())).toList();
    }

    /** Returns faults that take long to appear or to clear. */
    static List<List<Fault>> slow() {
        return Stream.of(
                        error("ipv6-disabled", "no-ip-family")
                                .cause(c -> {
                                    c.setIpv6(false);
                                    c.manifests.apply(
                                            "IPAddressPool",
                                            "main",
                                            MAIN_ADDRESSES.replace("]", ", '2001:db8:100::/112']"));
                                    c.recreateServices(Map.of(), "RequireDualStack");
                                })
                                .impact(OUTAGE)
                                .mentions("IPv6")
                                .notInMetric()
                                .fix(c -> {
                                    c.setIpv6(true);
                                    c.recreateServices(Map.of());
                                })
                                .cleanup(FaultCluster::restoreConfiguration),
                        error("no-ipv6-endpoints", "no-family-endpoints")
                                .cause(c -> {
                                    c.manifests.apply(
                                            "IPAddressPool",
                                            "main",
                                            MAIN_ADDRESSES.replace("]", ", '2001:db8:100::/112']"));
                                    c.recreateServices(Map.of(), "RequireDualStack");
                                    c.addEmptyIpv6Slices();
                                })
                                .impact(OUTAGE)
                                .mentions("no ready IPv6 endpoint")
                                .notInMetric()
                                .fix(c -> {
                                    c.removeIpv6Slices();
                                    c.recreateServices(Map.of());
                                })
                                .cleanup(FaultCluster::restoreConfiguration),
                        taintedNode(),
                        error("bgp-peer-selects-no-node", "no-route")
                                .cause(c -> {
                                    c.manifests.peer(c.router(), "nodeSelectors: [{matchLabels: {rack: r7}}]");
                                    useOnlyBgp(c);
                                })
                                .impact(OUTAGE)
                                .mentions("no session")
                                .related("no-session")
                                .notInMetric()
                                .fix(c -> c.manifests.peer(c.router(), ""))
                                .cleanup(Faults::removeBgp))
                .map(List::of)
                .toList();
    }

    /** Returns the faults of nodes that have a second network. Its pool has room for only a few Services. */
    static List<List<Fault>> onTwoNetworks() {
        return Stream.of(
                        error("client-network-without-carrier", "interface-down")
                                .cause(c -> c.clientNetwork().unplug("node-a", "node-b", "node-c"))
                                .impact(OUTAGE)
                                .mentions("eth1 of node-a, node-b and node-c"),
                        error("local-pods-without-client-network", "interface-down")
                                .cause(c -> {
                                    runLocalPodsOnNodeB(c);
                                    c.clientNetwork().unplug("node-b");
                                })
                                .impact(OUTAGE)
                                .mentions("eth1 of node-b"),
                        warning("one-node-without-client-network", "interface-down")
                                .cause(c -> c.clientNetwork().unplug("node-b"))
                                .mentions("eth1 of node-b"),
                        error("client-network-passes-nothing", "interface-unreachable")
                                .cause(c -> c.clientNetwork().dropAllFrames())
                                .impact(OUTAGE)
                                .mentions("eth1 of node-a, node-b and node-c"),
                        error("management-interface-advertised", "no-interface")
                                .cause(c -> c.advertise("interfaces: [eth0]"))
                                .impact(OUTAGE)
                                .mentions("eth1", "\"main\""))
                .map(fault -> List.of(fault.prepare(FaultCluster::moveServicesToClientNetwork)
                        .judgedByClient()
                        .notInMetric()
                        .detectedWithin(25) // The speaker's report comes first, and then the grace period.
                        .fix(c -> {
                            c.clientNetwork().heal();
                            c.advertise("");
                        })
                        .cleanup(c -> {
                            runPodsEverywhere(c);
                            c.removeClientNetwork();
                        })))
                .toList();
    }

    /** Returns the faults that change the addresses or Services on which other rows rely, and so are not combined. */
    static List<List<Fault>> standalone() {
        return Stream.of(
                        warning("vlan-never-worked", "interface-unreachable")
                                .cause(c -> {
                                    c.clientNetwork().attachWithoutVlan();
                                    c.moveServicesToClientNetwork();
                                    c.restartSpeaker("node-b", Map.of());
                                })
                                .mentions("eth1 of node-a, node-b and node-c", "since the speaker started")
                                .suggests("VLAN")
                                .detectedWithin(30)
                                .fix(c -> c.clientNetwork().heal())
                                .cleanup(FaultCluster::removeClientNetwork),
                        warning("not-ready-node-with-speaker", "node-down")
                                .cause(c -> {
                                    c.advertiseFrom("node-c");
                                    c.setKubeletReporting("node-c", false);
                                })
                                .mentions("Node node-c is NotReady, but its speaker runs and still announces")
                                .suggests("kubectl cordon node-c")
                                .fix(c -> c.setKubeletReporting("node-c", true))
                                .cleanup(c -> {
                                    c.node("node-c").setUnschedulable(false);
                                    c.restoreConfiguration();
                                }),
                        warning("selector-without-namespace", "ip-not-reassignable")
                                .cause(c -> restrictMainPool(c, ""))
                                .impact(DEGRADED)
                                .mentions("\"main\"", "namespace \"default\"")
                                .suggests("spec.serviceAllocation.namespaces")
                                .fix(c -> restrictMainPool(c, "default"))
                                .cleanup(FaultCluster::restoreConfiguration),
                        error("excluded-interface", "no-interface")
                                .cause(c -> {
                                    c.lab.nodes()
                                            .forEach(node -> c.network(node.name())
                                                    .ip("link", "add", "virbr0", "up", "type", "bridge"));
                                    c.advertise("interfaces: [virbr0]");
                                })
                                .impact(OUTAGE)
                                .mentions("virbr0, which is missing or excluded")
                                .suggests("speaker.excludeInterfaces")
                                .fix(FaultCluster::restoreConfiguration)
                                .cleanup(c -> c.lab.nodes()
                                        .forEach(node -> c.network(node.name()).ip("link", "del", "virbr0"))),
                        error("excluded-nodes", "excluded")
                                .cause(c -> {
                                    c.advertise(
                                            "nodeSelectors: [{matchLabels: {kubernetes.io/hostname: node-b}}, {matchLabels: {kubernetes.io/hostname: node-c}}]");
                                    c.node("node-b").label(NodeView.EXCLUDE_LABEL, "");
                                    c.node("node-c").label(NodeView.EXCLUDE_LABEL, "");
                                })
                                .impact(OUTAGE)
                                .mentions("node-b and node-c")
                                .suggests("kubectl label node node-b node-c ")
                                .fixedByCommand()
                                .fix(c -> {
                                    c.node("node-b").unlabel(NodeView.EXCLUDE_LABEL);
                                    c.node("node-c").unlabel(NodeView.EXCLUDE_LABEL);
                                })
                                .cleanup(FaultCluster::restoreConfiguration),
                        error("same-internal-ip", "gossip-blocked")
                                .cause(c -> c.useSameNodeIp(NAT_ADDRESS))
                                .mentions("node-a, node-b and node-c", "the same InternalIP " + NAT_ADDRESS)
                                .suggests("--node-ip")
                                .detectedWithin(30)
                                .fix(c -> {
                                    c.lab.nodes()
                                            .forEach(node -> c.setNodeIp(
                                                    node.name(),
                                                    node.addresses().v4()));
                                    c.restartAllSpeakers();
                                })
                                .clearedWithin(30)
                                .cleanup(c -> c.lab.nodes()
                                        .forEach(node -> c.network(node.name())
                                                .ip("addr", "del", NAT_ADDRESS + "/32", "dev", "lo"))),
                        error("dhcp-changes-address", "gossip-address-gone")
                                .cause(c -> {
                                    c.network("node-c").ip("addr", "add", LEASED_ADDRESS + "/32", "dev", "eth0");
                                    c.restartSpeaker("node-c", Map.of("METALLB_ML_BIND_ADDR", LEASED_ADDRESS));
                                    c.network("node-c").ip("addr", "del", LEASED_ADDRESS + "/32", "dev", "eth0");
                                    Await.pause(Fault.DEFAULT_TIMEOUT); // By now, the other speakers report what looks
                                    // like a firewall.
                                })
                                .mentions("node-c", LEASED_ADDRESS)
                                .fix(c -> c.restartSpeaker("node-c", Map.of()))
                                .clearedWithin(30),
                        error("k3s-servicelb", "another-controller")
                                .cause(FaultCluster::startServiceLb)
                                .impact(OUTAGE)
                                .mentions("ServiceLB")
                                .suggests("--disable servicelb")
                                .notInMetric()
                                .fix(FaultCluster::stopServiceLb)
                                .clearedWithin(45) /* The controller retries every 30 s. */,
                        error("local-cilium-ingress", "no-local-endpoint")
                                .cause(c -> {
                                    c.usePlaceholderEndpoints();
                                    c.setTrafficPolicy("Local");
                                })
                                .impact(OUTAGE)
                                .mentions("no ready endpoint is on a known node")
                                .suggests("externalTrafficPolicy: Cluster")
                                .notInMetric()
                                .fix(c -> c.setTrafficPolicy("Cluster"))
                                .cleanup(Faults::runPodsEverywhere),
                        warning("external-ip", "external-ip")
                                .cause(c -> c.apply(EXTERNAL_IP_SERVICE.replace("ADDRESS", "192.0.2.210")))
                                .mentions(
                                        "default/listed has 192.0.2.210", "spec.externalIPs", "No speaker announces it")
                                // An address outside the pools is not a problem.
                                .fix(c -> c.apply(EXTERNAL_IP_SERVICE.replace("ADDRESS", "203.0.113.210")))
                                .cleanup(c -> c.deleteService("listed")),
                        warning("ipv6-anycast-address", "network-address")
                                .cause(c -> {
                                    c.setIpv6Forwarding(true);
                                    c.manifests.apply(
                                            "IPAddressPool",
                                            "main",
                                            MAIN_ADDRESSES.replace(
                                                    "]", ", '2001:db8:51::/124', '2001:db8:100::/112']"));
                                    c.recreateServices(Map.of(), "RequireDualStack");
                                    Await.pause(FaultRunner.LATE_REPORT_PERIOD); // The other nodes reply to a probe.
                                })
                                .notInMetric()
                                .mentions("2001:db8:51:: is the Subnet-Router anycast address")
                                .fix(c -> {
                                    c.restoreConfiguration();
                                    c.recreateServices(Map.of());
                                })
                                .cleanup(c -> c.setIpv6Forwarding(false)))
                .map(List::of)
                .toList();
    }

    private static void restrictMainPool(FaultCluster cluster, String namespace) {
        cluster.manifests.apply(
                "IPAddressPool",
                "main",
                MAIN_ADDRESSES + ", serviceAllocation: {namespaceSelectors: [{matchLabels: {team: a}}], namespaces: ["
                        + namespace + "]}");
    }

    static Fault taintedNode() {
        return error("local-pods-on-tainted-node", "no-local-endpoint")
                .cause(c -> {
                    evictSpeakerOfNodeB(c);
                    runLocalPodsOnNodeB(c);
                })
                .takes("node-b")
                .impact(OUTAGE)
                .mentions("node-b", "gpu=true:NoSchedule")
                .notInMetric()
                .fix(c -> c.restartSpeaker("node-b", Map.of()))
                .cleanup(c -> {
                    c.taint("node-b");
                    runPodsEverywhere(c);
                });
    }

    /** Returns the faults in the network and in gossip. */
    static List<List<Fault>> inNetwork() {
        return List.of(
                nodeNetworking(),
                List.of(error("gossip-port-blocked", "gossip-blocked")
                        .cause(Faults::blockGossipOfNodeB)
                        .mentions("node-b", "7946")
                        .fix(c -> c.lab.segment().heal())
                        .clearedWithin(30)), // The speakers hold this problem for 15 s, because it flaps.
                List.of(error("wrong-gossip-key", "gossip-wrong-key")
                        .cause(c -> c.restartSpeaker("node-c", c.lab.gossip().withKey("other", "not the same secret")))
                        .mentions("The speaker on node-c does not", "two nodes")
                        .takes("node-c")
                        .fix(FaultCluster::rollSpeakers)),
                List.of(warning("unused-network-passes-nothing", "interface-unreachable")
                        .cause(c -> {
                            c.clientNetwork().attach();
                            c.clientNetwork().dropAllFrames();
                        })
                        .mentions("eth1")
                        .judgedByClient()
                        .fix(c -> c.clientNetwork().heal())
                        .cleanup(c -> c.clientNetwork().detach())),
                List.of(warning("anti-spoofing-switch", "frames-blocked")
                        .cause(c -> {
                            c.lab.segment().enableArpInspection();
                            c.restartSpeaker("node-b", Map.of()); // Otherwise, a speaker checks every ten minutes.
                        })
                        .mentions("node-b", "eth0", "can also block the Service IPs")
                        .suggests("First run kubectl metallb test")
                        .perNode()
                        .takes("node-b")
                        .fix(c -> {
                            c.lab.segment().heal();
                            c.rollSpeakers(); // Otherwise, the speakers check again after a minute.
                        })),
                List.of(error("oom-killed-speakers", "speaker-not-ready")
                        .cause(c -> c.lab.nodes().forEach(node -> c.oomKillSpeaker(node.name())))
                        .takes("node-a", "node-b", "node-c")
                        .impact(OUTAGE)
                        .affectsBystander()
                        .mentions("node-a, node-b and node-c", "OOMKilled")
                        .fix(FaultCluster::restartAllSpeakers)));
    }

    static void blockGossipOfNodeB(FaultCluster cluster) {
        cluster.lab.segment().blockBetweenNodes(cluster.node("node-b").host(), GossipSetup.PORT);
    }

    private static List<Fault> advertisements() {
        return List.of(
                error("wrong-interface", "no-interface")
                        .cause(c -> c.advertise("interfaces: [ens192]"))
                        .impact(OUTAGE)
                        .mentions("L2Advertisement \"main\"", "ens192", "eth0")
                        .fix(c -> c.advertise("interfaces: [eth0]"))
                        .cleanup(FaultCluster::restoreConfiguration),
                error("wrong-node-selector", "no-node")
                        .cause(c -> c.advertise("nodeSelectors: [{matchLabels: {rack: r7}}]"))
                        .impact(OUTAGE)
                        .mentions("\"main\"", "rack=r7")
                        .fix(FaultCluster::restoreConfiguration),
                error("wrong-service-selector", "no-advertisement")
                        .cause(c -> c.advertise("serviceSelectors: [{matchLabels: {app: db}}]"))
                        .impact(OUTAGE)
                        .mentions("\"main\"", "serviceSelectors")
                        .notInMetric()
                        .fix(FaultCluster::restoreConfiguration),
                error("missing-advertisement", "no-advertisement")
                        .cause(c -> c.manifests.delete("L2Advertisement", "main"))
                        .impact(OUTAGE)
                        .mentions("\"main\"")
                        .notInMetric()
                        .fixedByCommand()
                        .fix(FaultCluster::restoreConfiguration),
                error("excluded-node", "excluded")
                        .cause(c -> {
                            c.advertiseFrom("node-b");
                            c.node("node-b").label(NodeView.EXCLUDE_LABEL, "");
                        })
                        .impact(OUTAGE)
                        .mentions("node-b", NodeView.EXCLUDE_LABEL)
                        .fixedByCommand()
                        .fix(c -> c.node("node-b").unlabel(NodeView.EXCLUDE_LABEL))
                        .cleanup(FaultCluster::restoreConfiguration),
                warning("unused-pool-without-advertisement", "no-advertisement")
                        .cause(c -> c.manifests.apply("IPAddressPool", "forgotten", "addresses: [203.0.113.128/28]"))
                        .mentions("\"forgotten\"")
                        .notInMetric()
                        .fixedByCommand()
                        .fix(c -> c.manifests.delete("IPAddressPool", "forgotten"))
                        .cleanup(c -> {
                            c.manifests.delete("L2Advertisement", "forgotten");
                            c.manifests.delete("IPAddressPool", "forgotten");
                        }),
                warning("unused-pool-on-excluded-node", "excluded")
                        .cause(c -> {
                            c.node("node-b").label(NodeView.EXCLUDE_LABEL, "");
                            c.manifests.apply("IPAddressPool", "rack", "addresses: [203.0.113.128/28]");
                            c.manifests.apply(
                                    "L2Advertisement",
                                    "rack",
                                    "ipAddressPools: [rack], nodeSelectors: [{matchLabels: {kubernetes.io/hostname: node-b}}]");
                        })
                        .mentions("\"rack\"", "node-b", NodeView.EXCLUDE_LABEL)
                        .fixedByCommand()
                        .fix(c -> c.node("node-b").unlabel(NodeView.EXCLUDE_LABEL))
                        .cleanup(c -> {
                            c.manifests.delete("L2Advertisement", "rack");
                            c.manifests.delete("IPAddressPool", "rack");
                        }),
                warning("misspelt-pool-in-advertisement", "unknown-pool")
                        .cause(c -> c.manifests.apply("L2Advertisement", "main", "ipAddressPools: [main, mian]"))
                        .mentions("\"main\"", "mian")
                        .fix(FaultCluster::restoreConfiguration),
                warning("node-addresses-in-pool", "nodes-in-pool")
                        .cause(c -> c.manifests.apply(
                                "IPAddressPool", "main", MAIN_ADDRESSES.replace("]", ", 198.51.100.12/32]")))
                        .mentions("\"main\"", "198.51.100.12", "node-b")
                        .fix(FaultCluster::restoreConfiguration),
                error("overlapping-pools", "configuration")
                        .cause(c -> c.manifests.apply("IPAddressPool", "twice", "addresses: [192.0.2.0/28]"))
                        .mentions("twice", "192.0.2.0/28")
                        .fix(c -> c.manifests.delete("IPAddressPool", "twice")));
    }

    private static List<Fault> allocation() {
        return List.of(
                pending("exhausted-pool", "pool-exhausted", POOL_ANNOTATION, "lan"),
                pending("misspelt-pool-in-service", "requested-pool-missing", POOL_ANNOTATION, "mian"),
                pending("ip-outside-pools", "request-not-allowed", IP_ANNOTATION, "203.0.113.250"),
                pending("ip-in-use", "address-in-use", IP_ANNOTATION, BYSTANDER_IP),
                pending("malformed-ip", "invalid-request", IP_ANNOTATION, "192.0.2.300"),
                error("auto-assign-off", "request-not-allowed")
                        .cause(c -> {
                            c.manifests.apply("IPAddressPool", "main", MAIN_ADDRESSES + ", autoAssign: false");
                            awaitAutoAssignOff(c);
                            c.recreateServices(Map.of());
                        })
                        .impact(OUTAGE)
                        .mentions("\"main\"", "autoAssign")
                        .fix(FaultCluster::restoreConfiguration),
                warning("misspelt-annotation", "unknown-annotation")
                        .cause(c -> c.annotateServices("metallb.io/adress-pool", "main"))
                        .impact(DEGRADED)
                        .mentions("metallb.io/adress-pool")
                        .fix(c -> c.annotateServices("metallb.io/adress-pool", "")));
    }

    /** Waits for the pool change. Services have their own watch, so the controller could otherwise see them first. */
    private static void awaitAutoAssignOff(FaultCluster cluster) {
        StatusViews.await(
                Fault.DEFAULT_TIMEOUT,
                () -> assertTrue(new StatusViews(cluster)
                        .json("pools?", 0)
                        .path("items")
                        .valueStream()
                        .anyMatch(pool -> pool.path("name").asText().equals("main")
                                && !pool.path("autoAssign").asBoolean(true))));
    }

    /** Returns a fault in which new Services stay pending because of an annotation, until it is removed. */
    private static Fault pending(String name, String code, String annotation, String value) {
        return error(name, code)
                .cause(c -> c.recreateServices(Map.of(annotation, value)))
                .impact(OUTAGE)
                .mentions(value)
                .fix(c -> c.annotateServices(annotation, ""));
    }

    private static List<Fault> endpointsAndNodes() {
        return List.of(
                warning("no-endpoints", "no-endpoints")
                        .cause(FaultCluster::failReadinessProbes)
                        .impact(OUTAGE)
                        .mentions("no ready endpoints")
                        .notInMetric()
                        .fix(c -> c.runPodsOn("node-a", "node-b", "node-c")),
                error("local-pods-on-excluded-node", "no-local-endpoint")
                        .cause(c -> {
                            runLocalPodsOnNodeB(c);
                            c.node("node-b").label(NodeView.EXCLUDE_LABEL, "");
                        })
                        .impact(OUTAGE)
                        .mentions("externalTrafficPolicy", "node-b", NodeView.EXCLUDE_LABEL)
                        .notInMetric()
                        .fixedByCommand()
                        .fix(c -> c.node("node-b").unlabel(NodeView.EXCLUDE_LABEL))
                        .cleanup(Faults::runPodsEverywhere),
                error("local-pods-on-dead-node", "no-local-endpoint")
                        .cause(c -> {
                            runLocalPodsOnNodeB(c);
                            c.node("node-b").host().unplug(); // The Node stays Ready.
                        })
                        .impact(OUTAGE)
                        .mentions("externalTrafficPolicy", "node-b")
                        .related("node-down")
                        .takes("node-b")
                        .notInMetric()
                        .fix(c -> c.node("node-b").host().plugIn())
                        .cleanup(Faults::runPodsEverywhere),
                warning("dead-node", "node-down")
                        .cause(c -> c.node("node-c").host().unplug())
                        .takes("node-c")
                        .mentions("node-c", "still has ready endpoints")
                        .fix(c -> c.node("node-c").host().plugIn()),
                warning("network-unavailable", "node-down")
                        .cause(c -> {
                            c.advertiseFrom("node-a");
                            c.node("node-a").setCondition("NetworkUnavailable", "True");
                        })
                        .mentions("Node node-a has the condition NetworkUnavailable, but still announces")
                        .suggests("network plugin")
                        .perService(Fault.TIME_PER_STATUS, Fault.TIME_PER_STATUS)
                        .notInMetric()
                        .fix(c -> c.node("node-a").setCondition("NetworkUnavailable", "False"))
                        .cleanup(FaultCluster::restoreConfiguration),
                error("crashing-speaker", "speaker-not-ready")
                        .cause(c -> c.crashSpeaker("node-c"))
                        .takes("node-c")
                        .mentions("node-c", "CrashLoopBackOff")
                        .fix(c -> c.restartSpeaker("node-c", Map.of())),
                error("wrong-gossip-address", "gossip-bind-failed")
                        .cause(c -> c.startSpeaker("node-c", Map.of("METALLB_ML_BIND_ADDR", "192.0.2.250")))
                        .takes("node-c")
                        .mentions("node-c", "192.0.2.250:7946")
                        .fix(c -> c.restartSpeaker("node-c", Map.of())));
    }

    static void evictSpeakerOfNodeB(FaultCluster cluster) {
        cluster.taint("node-b", new Taint("NoSchedule", "gpu", null, "true"));
        cluster.removeSpeaker(cluster.node("node-b"));
    }

    static void runLocalPodsOnNodeB(FaultCluster cluster) {
        cluster.runPodsOn("node-b");
        cluster.setTrafficPolicy("Local");
    }

    private static void runPodsEverywhere(FaultCluster cluster) {
        cluster.setTrafficPolicy("Cluster");
        cluster.runPodsOn("node-a", "node-b", "node-c");
    }

    private static List<Fault> bgp() {
        return List.of(
                error("bgp-wrong-asn", "session-down")
                        .cause(c -> {
                            c.manifests.apply(
                                    "BGPPeer",
                                    "bird",
                                    "myASN: 64512, peerASN: 64999, connectTime: 1s, peerAddress: "
                                            + c.router().address());
                            useOnlyBgp(c);
                        })
                        .impact(OUTAGE)
                        .mentions("bird", "64999")
                        .notInMetric()
                        .fix(c -> c.manifests.peer(c.router(), ""))
                        .cleanup(Faults::removeBgp),
                warning("bgp-wrong-node-selector", "no-node")
                        .cause(c -> {
                            c.manifests.apply(
                                    "BGPAdvertisement",
                                    "main",
                                    "ipAddressPools: [main], nodeSelectors: [{matchLabels: {rack: r7}}]");
                            c.manifests.peer(c.router(), "");
                        })
                        .impact(DEGRADED)
                        .mentions("BGPAdvertisement \"main\"", "rack=r7")
                        .notInMetric()
                        .fix(c -> c.manifests.apply("BGPAdvertisement", "main", "ipAddressPools: [main]"))
                        .cleanup(Faults::removeBgp));
    }

    static void useOnlyBgp(FaultCluster cluster) {
        cluster.manifests.apply("BGPAdvertisement", "main", "ipAddressPools: [main]");
        cluster.manifests.delete("L2Advertisement", "main");
    }

    static void removeBgp(FaultCluster cluster) {
        cluster.restoreConfiguration();
        cluster.manifests.delete("BGPAdvertisement", "main");
        cluster.manifests.delete("BGPPeer", "bird");
    }

    /** Returns the faults of the installation. The controller polls for most of them. */
    private static List<Fault> installation() {
        return List.of(
                // Not part of the installation, but it takes as long to appear.
                warning("misspelt-target-port", "missing-port")
                        .cause(FaultCluster::removeEndpointPorts)
                        .impact(DEGRADED)
                        .mentions("0 of its 1 port")
                        .notInMetric()
                        .fix(c -> c.runPodsOn("node-a", "node-b", "node-c")),
                warning("unsupported-architecture", "no-image")
                        .cause(c -> c.addMachinelessNode("mainframe", 12, "s390x"))
                        .mentions("mainframe", "s390x")
                        .fix(c -> c.removeMachinelessNode("mainframe")),
                warning("speaker-without-report", "no-report")
                        .cause(c -> {
                            c.addMachinelessNode("mute", 10, "amd64").addSpeakerPod(NAMESPACE);
                            c.ageSpeakerPods();
                        })
                        .mentions("mute")
                        .fix(c -> c.removeMachinelessNode("mute")),
                warning("unfinished-upgrade", "versions")
                        .cause(c -> {
                            c.addMachinelessNode("old", 11, "amd64").addSpeakerPod(NAMESPACE);
                            reportVersion(c, "old", "0.0.9");
                            c.ageSpeakerPods();
                        })
                        .mentions("old", "0.0.9")
                        .fix(c -> c.removeMachinelessNode("old"))
                        .cleanup(c -> c.lab.kubernetes()
                                .resources(ConfigurationState.class)
                                .inNamespace(NAMESPACE)
                                .withName("speaker-old")
                                .delete()),
                error("pod-security", "pod-security")
                        .cause(c -> setPodSecurity(c, "baseline"))
                        .mentions(NAMESPACE, "baseline")
                        .fixedByCommand()
                        .fix(c -> setPodSecurity(c, "privileged")),
                error("missing-speaker-pod", "speaker-missing")
                        .cause(Faults::addDaemonSetWithMissingPod)
                        .mentions("metallb-speaker", "empty")
                        .notInMetric()
                        .fix(c -> c.removeMachinelessNode("empty"))
                        .cleanup(c -> c.lab.kubernetes()
                                .apps()
                                .daemonSets()
                                .inNamespace(NAMESPACE)
                                .delete()),
                error("metallb-controller-installed", "another-controller")
                        .cause(c -> c.apply("""
                                apiVersion: apps/v1
                                kind: Deployment
                                metadata: {name: controller}
                                spec:
                                  selector: {matchLabels: {app: metallb, component: controller}}
                                  template:
                                    metadata: {labels: {app: metallb, component: controller}}
                                    spec: {containers: [{name: controller, image: "example.com/metallb/controller:v0.15.2"}]}
                                """))
                        .mentions("v0.15.2")
                        .notInMetric()
                        .fix(c -> c.lab.kubernetes()
                                .apps()
                                .deployments()
                                .inNamespace(NAMESPACE)
                                .delete()),
                error("lost-ca-bundle", "webhook-authority")
                        .cause(c -> {
                            c.revoke("patch", "validatingwebhookconfigurations");
                            c.lab.kubernetes()
                                    .admissionRegistration()
                                    .v1()
                                    .validatingWebhookConfigurations()
                                    .withName("metallb-webhook-configuration")
                                    .accept(configuration -> configuration
                                            .getWebhooks()
                                            .getFirst()
                                            .getClientConfig()
                                            .setCaBundle(""));
                        })
                        .mentions("caBundle")
                        .notInMetric()
                        .fix(FaultCluster::installRoles)
                        .clearedWithin(20)); // The controller retries the write within 5 s and polls within 10 s.
    }

    /** Returns the fault of an outdated role, which would hide the other faults of the installation. */
    private static Fault missingPermissions() {
        return warning("missing-permissions", "rights")
                .cause(c -> {
                    c.revoke("list", "daemonsets");
                    c.revoke("list", "deployments");
                    c.revoke("get", "validatingwebhookconfigurations");
                })
                .mentions("daemonsets", "deployments", "validatingwebhookconfigurations")
                .notInMetric()
                .fix(FaultCluster::installRoles);
    }

    private static List<Fault> nodeNetworking() {
        return List.of(
                // First, because recreating many Services takes long and must not count against the other deadlines.
                error("ip-conflict", "address-conflict")
                        .cause(c -> {
                            c.intruder().ipBatch(mainPoolAddresses("add"));
                            // Speakers probe for conflicts when they first announce an IP.
                            c.reannounceServices();
                        })
                        .impact(OUTAGE)
                        .mentions(AddressPlan.client(1).mac())
                        .fix(c -> c.intruder().ipBatch(mainPoolAddresses("del")))
                        // The frame budget allows about two probes per second. A report needs one, and its end two.
                        .perService(Duration.ofMillis(500), Duration.ofSeconds(1))
                        .clearedWithin(25), // A conflict ends after 14 s without a reply.
                error("ipvs-without-strict-arp", "ipvs-without-strict-arp")
                        .cause(c -> {
                            c.network("node-a").sysctl("ipv4/conf/all/arp_ignore", "0");
                            c.network("node-a")
                                    .ipBatch(List.of(
                                            "link add kube-ipvs0 type veth peer name ipvs",
                                            "link set kube-ipvs0 arp off",
                                            "addr add 203.0.113.63/32 dev kube-ipvs0"));
                        })
                        .mentions("node-a", "kube-ipvs0")
                        .fix(c -> c.network("node-a").ip("link", "del", "kube-ipvs0")),
                warning("strict-rp-filter", "reverse-path-filter")
                        .cause(c -> {
                            c.network("node-b").sysctl("ipv4/conf/eth0/rp_filter", "1");
                            c.network("node-b")
                                    .ipBatch(List.of(
                                            "link add uplink type veth peer name router",
                                            // Otherwise an IPv6 address could be announced here, unseen by the client.
                                            "link set uplink addrgenmode none",
                                            "link set router addrgenmode none",
                                            "link set uplink up",
                                            "link set router up",
                                            "addr add 203.0.113.251/32 dev uplink",
                                            "route replace default dev uplink"));
                        })
                        .mentions("node-b", "eth0", "rp_filter")
                        .fix(c -> c.network("node-b").ip("link", "del", "uplink")),
                missingPermissions(),
                warning("gossip-udp-blocked", "gossip-udp-blocked")
                        .cause(c -> c.lab.segment().blockUdp(c.node("node-c").host(), GossipSetup.PORT))
                        .mentions("node-c", "UDP")
                        .perNode()
                        .fix(c -> c.lab.segment().heal()));
    }

    /**
     * Returns {@code ip} commands for the addresses of the pool {@code main}, except the last, which no Service gets.
     */
    private static List<String> mainPoolAddresses(String operation) {
        return Stream.concat(
                        IntStream.range(0, 256).mapToObj(i -> "192.0.2." + i),
                        IntStream.range(0, 63).mapToObj(i -> "203.0.113." + i))
                .map(ip -> "addr " + operation + " " + ip + "/32 dev eth0")
                .toList();
    }

    private static void setPodSecurity(FaultCluster cluster, String level) {
        cluster.lab
                .kubernetes()
                .namespaces()
                .withName(NAMESPACE)
                .accept(namespace -> namespace.getMetadata().getLabels().put(POD_SECURITY_LABEL, level));
    }

    private static void addDaemonSetWithMissingPod(FaultCluster cluster) {
        cluster.addMachinelessNode("empty", 13, "amd64");
        cluster.apply("""
                apiVersion: apps/v1
                kind: DaemonSet
                metadata: {name: metallb-speaker, labels: {app.kubernetes.io/component: speaker}}
                spec:
                  selector: {matchLabels: {app: x}}
                  template:
                    metadata: {labels: {app: x}}
                    spec: {containers: [{name: speaker, image: x}]}
                """);
        cluster.lab
                .kubernetes()
                .apps()
                .daemonSets()
                .inNamespace(NAMESPACE)
                .withName("metallb-speaker")
                .editStatus(set -> {
                    set.getStatus().setDesiredNumberScheduled(6);
                    set.getStatus().setCurrentNumberScheduled(5);
                    return set;
                });
    }

    /** Writes the ConfigurationState of a speaker of another version. */
    private static void reportVersion(FaultCluster cluster, String node, String version) {
        ConfigurationState state = new ConfigurationState();
        state.getMetadata().setNamespace(NAMESPACE);
        state.getMetadata().setName("speaker-" + node);
        state.getMetadata().setLabels(Map.of("metallb.io/component-type", "speaker", "metallb.io/node-name", node));
        Condition condition = new Condition(
                "speakerVersion", ConditionStatus.TRUE, null, "2026-01-01T00:00:00Z", "Reported", version);
        StatusPatch.write(
                cluster.lab.kubernetes(),
                cluster.lab.kubernetes().resource(state).create(),
                new ConfigurationState.Status(ConfigurationState.Result.VALID, "", List.of(condition)));
    }
}
