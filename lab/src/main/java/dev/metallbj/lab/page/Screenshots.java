package dev.metallbj.lab.page;

import dev.metallbj.lab.Requirements;
import dev.metallbj.lab.browser.Browser;
import dev.metallbj.lab.browser.Browser.Screen;
import dev.metallbj.lab.network.ApiServerFirewall;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.picture.Pictures;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.router.BgpManifests;
import dev.metallbj.lab.router.Bird;
import dev.metallbj.lab.router.Router;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Takes the screenshots of the status page for the documentation, from real clusters with real faults. Exits with 2 if
 * this machine lacks a requirement, and fails if it is too busy to show a typical failover.
 */
public final class Screenshots {
    private static final int DESKTOP_WIDTH = 1280;
    private static final int PHONE_WIDTH = 390;
    private static final int SCREEN_HEIGHT = 900;
    private static final int MANY_SERVICES = 300;
    private static final Duration HIGHLIGHT_TIME = Duration.ofSeconds(5);
    private static final int MAX_FAILOVER_MILLIS = 450;

    private static final List<String> SERVICES =
            List.of("shop/web", "shop/api", "mail/smtp", "git/ssh", "ingress/envoy");

    private final PageCluster cluster;
    private final Browser browser;
    private final PageDriver page;

    private Screenshots(PageCluster cluster) {
        this.cluster = cluster;
        this.browser = cluster.browser();
        this.page = new PageDriver(browser);
        browser.open(PageCluster.URL);
    }

    /** Writes the screenshots and exits. */
    public static void main(String[] args) throws IOException {
        Optional<String> missing = Requirements.check().or(Browser::missing).or(Router::unavailable);
        if (missing.isPresent()) {
            System.err.println("screenshots: " + missing.get());
            System.exit(2);
        }
        try (PageCluster cluster = PageCluster.start(List.of())) {
            new Screenshots(cluster).takeWithTwoNetworks();
        }
        try (PageCluster cluster = PageCluster.start(List.of())) {
            new Screenshots(cluster).takeWithBgp();
        }
        try (PageCluster cluster = PageCluster.start(List.of())) {
            new Screenshots(cluster).takeWithManyServices();
        }
        try (PageCluster cluster = PageCluster.start(SERVICES)) {
            new Screenshots(cluster).takeWithFewServices();
        }
        System.out.println("The screenshots are in " + Pictures.DIRECTORY);
        System.exit(0);
    }

    private void takeWithFewServices() throws IOException {
        page.awaitText("#health", "5 of 5 IPs announced");
        takeWholePage("status-page-healthy", DESKTOP_WIDTH, false);

        cluster.create("office/printer", "office");
        cluster.awaitAddress("office/printer");
        cluster.create("office/scanner", "office");
        LabNode failed = cluster.awaitAnnouncer(cluster.awaitAddress("shop/web"));
        List<LabNode> survivors = cluster.lab().nodes().stream()
                .filter(node -> !node.equals(failed))
                .toList();
        SERVICES.forEach(service -> cluster.runPodsOn(service, survivors));
        cluster.runPodsOn("office/printer", survivors);
        // The browser and the API server share the CPUs with the speakers, so their work must end first.
        Await.pause(HIGHLIGHT_TIME);
        failed.host().unplug();
        Await.pause(HIGHLIGHT_TIME);
        page.awaitText("#problems", "office/scanner", failed.name());
        page.awaitText("#health", "6 of 6 IPs announced");
        page.awaitText("#history", "failover");
        requireTypicalFailovers();
        Await.pause(HIGHLIGHT_TIME);
        takeWholePage("status-page", DESKTOP_WIDTH, false);
        takeWholePage("status-page-dark", DESKTOP_WIDTH, true);
        takeWholePage("status-page-phone", PHONE_WIDTH, false);

        browser.show(new Screen(DESKTOP_WIDTH, SCREEN_HEIGHT, false));
        page.click("#services a[href='#service=shop%2Fweb']");
        page.awaitText("#details", "shop/web is announced");
        write("status-page-details");
    }

    /** A JVM's first failover also loads its code, which takes about a second on saturated CPUs. */
    private void requireTypicalFailovers() {
        int longest = browser.evaluate(
                        "import('./model.js').then(({cluster}) => Math.max(...cluster.moves.values().map(move => move.silentMillis)))")
                .asInt();
        if (longest > MAX_FAILOVER_MILLIS) {
            throw new IllegalStateException(
                    "a failover took " + longest + " ms; take the screenshots on an idle machine");
        }
    }

    private void takeWithTwoNetworks() throws IOException {
        ClientNetwork clients = new ClientNetwork(cluster.lab());
        clients.attach();
        new BgpManifests(cluster.lab()).apply("IPAddressPool", "public", "addresses: [" + ClientNetwork.POOL + "]");
        SERVICES.subList(0, 3).forEach(service -> cluster.create(service, "public"));
        page.awaitText("#health", "3 of 3 IPs announced");
        clients.unplug("node-a", "node-b", "node-c");
        page.awaitText("#problems", "3 Services", "node-a, node-b and node-c");
        takeWholePage("status-page-interface", DESKTOP_WIDTH, false);

        try (var _ = new ApiServerFirewall(cluster.lab().segment())) {
            browser.await("document.body.innerText.includes('has not reached the API server')", Duration.ofMinutes(1));
            takeWholePage("status-page-unknown", DESKTOP_WIDTH, false);
        }
    }

    private void takeWithBgp() throws IOException {
        Bird router = cluster.addRouter();
        SERVICES.subList(0, 3).forEach(service -> cluster.create(service, "routed"));
        SERVICES.subList(3, 5).forEach(service -> cluster.create(service, "home"));
        page.awaitText("#peers", "3 of 3");
        page.awaitText("#health", "5 of 5 IPs announced");
        router.birdc("disable node_b");
        page.awaitText("#problems", "node-b");
        page.click("#peers a");
        page.awaitText("#details", "node-b: down");
        takeWholePage("status-page-bgp", DESKTOP_WIDTH, false);
    }

    private void takeWithManyServices() throws IOException {
        BgpManifests manifests = new BgpManifests(cluster.lab());
        // One subnet is too small, so the nodes get a second one.
        for (LabNode node : cluster.lab().nodes()) {
            String address = node.addresses().v4().replace("198.51.100.", "192.0.2.");
            node.host().namespace().ip("addr", "add", address + "/24", "dev", "eth0");
        }
        manifests.apply("IPAddressPool", "teams", "addresses: [192.0.2.20-192.0.2.254, 198.51.100.110-198.51.100.199]");
        for (int i = 0; i < MANY_SERVICES; i++) {
            cluster.create("team-" + (i % 12 + 1) + "/service-" + (i + 1), "teams");
        }
        page.awaitText("#health", "300 of 300 IPs announced");
        takeWholePage("status-page-large", DESKTOP_WIDTH, false);

        manifests.apply("L2Advertisement", "all", "interfaces: [ens192]");
        page.awaitText("#problems", "300 Services", "ens192");
        takeWholePage("status-page-outage", DESKTOP_WIDTH, false);
    }

    private void takeWholePage(String name, int width, boolean isDark) throws IOException {
        browser.show(new Screen(width, SCREEN_HEIGHT, isDark));
        int height =
                browser.evaluate("document.querySelector('#page').offsetHeight").asInt();
        browser.show(new Screen(width, height, isDark));
        write(name);
    }

    private void write(String name) throws IOException {
        Files.write(ProjectFiles.get(Pictures.DIRECTORY).resolve(name + ".webp"), browser.screenshot());
    }
}
