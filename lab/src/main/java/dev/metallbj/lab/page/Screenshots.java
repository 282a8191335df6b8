package dev.metallbj.lab.page;

import dev.metallbj.lab.Requirements;
import dev.metallbj.lab.browser.Browser;
import dev.metallbj.lab.browser.Browser.Screen;
import dev.metallbj.lab.node.Node;
import dev.metallbj.lab.picture.Pictures;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.router.Bird;
import dev.metallbj.lab.router.Router;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Takes the pictures of the status page for the documentation: a node that failed, a Service that waits, a BGP session that is down. Exit codes: 0 done, 2 it
 * cannot run here.
 */
public final class Screenshots {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final int WIDE = 1280;
    private static final int PHONE = 390;
    private static final int SCREENFUL = 900;

    private static final List<String> SERVICES = List.of(
            "shop/web",
            "shop/api",
            "mail/smtp",
            "mail/imap",
            "git/ssh",
            "git/http",
            "dns/public",
            "media/jellyfin",
            "home/assistant",
            "ingress/envoy",
            "ci/runner",
            "office/vpn");

    private final PageCluster cluster;
    private final Path folder;

    private Screenshots(PageCluster cluster, Path folder) {
        this.cluster = cluster;
        this.folder = folder;
    }

    /** Writes the pictures and ends the JVM. */
    public static void main(String[] args) throws IOException {
        Optional<String> missing = Requirements.check().or(Browser::missing).or(Router::unavailable);
        if (missing.isPresent()) {
            System.err.println("screenshots: " + missing.get());
            System.exit(2);
        }
        Path folder = ProjectFiles.get(Pictures.FOLDER);
        try (PageCluster cluster = PageCluster.start(SERVICES)) {
            new Screenshots(cluster, folder).take();
        }
        try (PageCluster cluster = PageCluster.start(List.of())) {
            new Screenshots(cluster, folder).takeWithBgp();
        }
        System.out.println("The pictures are in " + Pictures.FOLDER);
        System.exit(0);
    }

    private void take() throws IOException {
        Browser browser = cluster.browser();
        browser.open(PageCluster.URL);
        fail(cluster.lab().nodes().getLast());
        cluster.create("office/printer", "office");
        cluster.address("office/printer");
        cluster.create("office/scanner", "office");
        browser.await("document.querySelector('#problems').innerText.includes('office/scanner')", PATIENCE);
        picture("status-page", WIDE, false);
        picture("status-page-dark", WIDE, true);
        picture("status-page-phone", PHONE, false);
        browser.evaluate("location.hash = '#service=shop%2Fweb'");
        browser.await("document.querySelector('#story').innerText.includes('shop/web')", PATIENCE);
        browser.show(new Screen(WIDE, SCREENFUL, false));
        write("status-page-story");
    }

    private void takeWithBgp() throws IOException {
        Browser browser = cluster.browser();
        Bird router = cluster.addRouter();
        SERVICES.subList(0, 3).forEach(service -> cluster.create(service, "routed"));
        SERVICES.subList(3, 6).forEach(service -> cluster.create(service, "home"));
        browser.open(PageCluster.URL);
        browser.await("document.querySelector('#peers').innerText.includes('3 of 3')", PATIENCE);
        browser.await("document.title === 'All 6 addresses are answered.'", PATIENCE);
        router.birdc("disable node_b");
        browser.await("document.querySelector('#problems').innerText.includes('From node-b')", PATIENCE);
        picture("status-page-bgp", WIDE, false);
    }

    /** Its cable is pulled, its addresses go to the others, and it comes back without a speaker. */
    private void fail(Node node) {
        List<String> addresses = SERVICES.stream().map(cluster::address).toList();
        addresses.forEach(cluster::awaitAnswer);
        node.host().unplug();
        addresses.forEach(cluster::awaitAnswer);
        cluster.speaker(node).stop();
        node.deleteSpeakerPod(cluster.lab().namespace());
        node.host().plugIn();
    }

    /** All of the page, however long it is. */
    private void picture(String name, int width, boolean isDark) throws IOException {
        Browser browser = cluster.browser();
        browser.show(new Screen(width, SCREENFUL, isDark));
        int height =
                browser.evaluate("document.querySelector('#page').offsetHeight").asInt();
        browser.show(new Screen(width, height, isDark));
        write(name);
    }

    private void write(String name) throws IOException {
        Files.write(folder.resolve(name + ".webp"), cluster.browser().picture());
    }
}
