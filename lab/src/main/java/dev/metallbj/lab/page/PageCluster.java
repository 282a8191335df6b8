package dev.metallbj.lab.page;

import static java.util.Objects.requireNonNull;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.browser.Browser;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.product.ProductFixture;
import dev.metallbj.lab.router.BgpManifests;
import dev.metallbj.lab.router.Bird;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/** A lab with three nodes, the controller and speakers, and a browser in the controller's namespace. One thread. */
public final class PageCluster extends ProductFixture {
    /** The status page's URL in the controller's network namespace. */
    public static final String URL = "http://127.0.0.1:" + ComponentProcess.STATUS_PAGE_PORT + "/";

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private static final String CONFIGURATION = """
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata: {name: home}
            spec: {addresses: [198.51.100.210-198.51.100.240, "2001:db8:51::1:0/120"]}
            ---
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata: {name: office}
            spec: {addresses: [198.51.100.250/32], autoAssign: false}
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

    private Optional<Browser> browser = Optional.empty();

    private PageCluster(Lab lab) {
        super(lab);
        lab.apiServer().manifests().applyText(CONFIGURATION, lab.namespace(), Map.of());
        startComponents();
        awaitReady();
        awaitAllMembers();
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

    /** Returns a browser that can reach {@link #URL}. The first call starts it. */
    public Browser browser() {
        if (browser.isEmpty()) {
            browser =
                    Optional.of(Browser.start(lab().processes(), lab().segment().namespace()));
        }
        return browser.orElseThrow();
    }

    /** Creates a Service that requests an IP from a pool. Does not wait. */
    public void create(String service, String pool) {
        String[] name = service.split("/");
        lab().apiServer().manifests().createNamespace(name[0]);
        lab().apiServer().manifests().applyText(SERVICE, name[0], Map.of("NAME", name[1], "POOL", pool));
        runPodsOn(service, lab().nodes());
    }

    /** Gives a Service ready endpoints on exactly these nodes. */
    public void runPodsOn(String service, List<LabNode> nodes) {
        String[] name = service.split("/");
        lab().endpoints().setReady(name[0], name[1], nodes);
    }

    /** Waits until a Service has an IP, and returns it. */
    public String awaitAddress(String service) {
        String[] name = service.split("/");
        return awaitAddress(name[0], name[1]);
    }

    /** Requests a new home node for a Service. Does not wait. */
    public void move(String service, LabNode node) {
        String[] name = service.split("/");
        setHome(name[0], name[1], node);
    }

    /** Waits until exactly one node replies to ARP requests for an IP, and returns it. */
    public LabNode awaitAnnouncer(String ip) {
        var replying = new AtomicReference<Set<LabNode>>(Set.of());
        Await.require(
                POLL_INTERVAL,
                STARTUP_TIMEOUT,
                () -> replying.updateAndGet(_ -> replyingNodes(ip)).size() == 1,
                () -> ip + " has ARP replies from " + replying);
        return requireNonNull(replying.get()).iterator().next();
    }

    /** Starts a router as the BGPPeer {@code bird}, and adds the pool {@code routed}, which uses only BGP. */
    public Bird addRouter() {
        Bird router = new Bird(lab(), lab().segment().addClient("bird", 2));
        router.start();
        BgpManifests manifests = new BgpManifests(lab());
        manifests.apply("L2Advertisement", "all", "ipAddressPools: [home, office]");
        manifests.apply("IPAddressPool", "routed", "addresses: [203.0.113.64/28], autoAssign: false");
        manifests.apply("BGPAdvertisement", "routed", "ipAddressPools: [routed]");
        manifests.peer(router, "");
        return router;
    }

    @Override
    public void close() {
        browser.ifPresent(Browser::close);
        super.close();
    }
}
