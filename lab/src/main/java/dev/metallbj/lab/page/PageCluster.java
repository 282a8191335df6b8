package dev.metallbj.lab.page;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.apiserver.ServiceAddresses;
import dev.metallbj.lab.browser.Browser;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.node.ServiceHome;
import dev.metallbj.lab.router.BgpManifests;
import dev.metallbj.lab.router.Bird;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A lab with three nodes, the controller and speakers, and a browser in the controller's namespace. One thread. */
public final class PageCluster implements AutoCloseable {
    /** The status page's URL in the controller's network namespace. */
    public static final String URL = "http://127.0.0.1:" + ComponentProcess.STATUS_PAGE_PORT + "/";

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private static final String CONFIGURATION = """
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata: {name: home}
            spec: {addresses: [192.0.2.10-192.0.2.40, "2001:db8:100::/120"]}
            ---
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata: {name: office}
            spec: {addresses: [203.0.113.8/32], autoAssign: false}
            ---
            apiVersion: metallb.io/v1beta1
            kind: L2Advertisement
            metadata: {name: all}
            """;
    private static final String SERVICE = """
            apiVersion: v1
            kind: Service
            metadata: {name: NAME, annotations: {metallb.io/address-pool: "POOL"}}
            spec:
              type: LoadBalancer
              ports: [{port: 80}]
            """;

    private final Lab lab;
    private final Map<LabNode, ComponentProcess> speakers = new LinkedHashMap<>();
    private Optional<Browser> browser = Optional.empty();
    private ComponentProcess controller;

    private PageCluster(Lab lab) {
        this.lab = lab;
        lab.apiServer().manifests().applyText(CONFIGURATION, lab.namespace(), Map.of());
        this.controller = lab.startController();
        lab.nodes().forEach(node -> speakers.put(node, lab.startSpeaker(node)));
        controller.awaitReady(TIMEOUT);
        speakers.values().forEach(speaker -> speaker.awaitReady(TIMEOUT));
        Await.require(
                POLL_INTERVAL,
                TIMEOUT,
                () -> speakers.values().stream().allMatch(speaker -> speaker.members("alive") == speakers.size()),
                () -> "the speakers have not found each other");
    }

    /**
     * Starts the cluster, and waits until every Service has an IP.
     *
     * @param services as {@code NAMESPACE/NAME}, with ready endpoints on each node
     */
    public static PageCluster start(List<String> services) {
        Lab lab = Lab.withSharedApiServer().start();
        try {
            PageCluster cluster = new PageCluster(lab);
            services.forEach(name -> cluster.create(name, "home"));
            services.forEach(cluster::awaitAddress);
            return cluster;
        } catch (RuntimeException | Error e) {
            lab.close();
            throw e;
        }
    }

    /** Returns the underlying lab. */
    public Lab lab() {
        return lab;
    }

    /** Returns a browser that can reach {@link #URL}. The first call starts it. */
    public Browser browser() {
        if (browser.isEmpty()) {
            browser = Optional.of(Browser.start(lab.processes(), lab.segment().namespace()));
        }
        return browser.orElseThrow();
    }

    /** Creates a Service that requests an IP from a pool. Does not wait. */
    public void create(String service, String pool) {
        String[] name = service.split("/");
        lab.apiServer().manifests().createNamespace(name[0]);
        lab.apiServer().manifests().applyText(SERVICE, name[0], Map.of("NAME", name[1], "POOL", pool));
        lab.endpoints().setReady(name[0], name[1], lab.nodes());
    }

    /** Waits until a Service has an IP, and returns it. */
    public String awaitAddress(String service) {
        Await.require(POLL_INTERVAL, TIMEOUT, () -> !addresses(service).isEmpty(), () -> service + " has no address");
        return addresses(service).getFirst();
    }

    private List<String> addresses(String service) {
        String[] name = service.split("/");
        return ServiceAddresses.of(lab.kubernetes()
                .services()
                .inNamespace(name[0])
                .withName(name[1])
                .require());
    }

    /** Requests a new home node for a Service. Does not wait. */
    public void move(String service, LabNode node) {
        String[] name = service.split("/");
        ServiceHome.set(lab.kubernetes(), name[0], name[1], node);
    }

    /** Waits until exactly one node replies to ARP requests for an IP, and returns it. */
    public LabNode awaitAnnouncer(String ip) {
        Await.require(
                POLL_INTERVAL,
                TIMEOUT,
                () -> replyingNodes(ip).size() == 1,
                () -> ip + " has ARP replies from " + replyingNodes(ip));
        return replyingNodes(ip).getFirst();
    }

    /** Returns the nodes that reply to an ARP request for an IP. */
    public List<LabNode> replyingNodes(String ip) {
        return lab.client().arp(ip, Duration.ofMillis(100)).stream()
                .flatMap(reply -> lab.nodeWithMac(reply.mac()).stream())
                .distinct()
                .toList();
    }

    /** Starts a router as the BGPPeer {@code bird}, and adds the pool {@code routed}, which uses only BGP. */
    public Bird addRouter() {
        Bird router = new Bird(lab, lab.segment().addClient("bird", 2));
        router.start();
        BgpManifests manifests = new BgpManifests(lab);
        manifests.apply("L2Advertisement", "all", "ipAddressPools: [home, office]");
        manifests.apply("IPAddressPool", "routed", "addresses: [203.0.113.64/28], autoAssign: false");
        manifests.apply("BGPAdvertisement", "routed", "ipAddressPools: [routed]");
        manifests.peer(router, "");
        return router;
    }

    /** Stops the controller, as deleting its Pod would. */
    public void stopController() {
        controller.stop();
    }

    /** Starts a new controller. Does not wait. */
    public void startController() {
        controller = lab.startController();
    }

    @Override
    public void close() {
        browser.ifPresent(Browser::close);
        lab.close();
    }
}
