package dev.metallbj.lab.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.Alone;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.browser.Browser;
import dev.metallbj.lab.browser.Browser.Screen;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.ClaimForm;
import dev.metallbj.lab.probe.ClientHost;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.router.Bird;
import dev.metallbj.lab.router.Router;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Tests the status page with a real browser, controller and speakers. The methods are steps of one scenario. */
@Alone
@NeedsLab
@NeedsBrowser
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StatusPageBrowserIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final List<String> SERVICES = List.of("shop/web", "shop/api", "mail/smtp", "git/ssh");

    /** The names of the nodes whose card lists a Service. */
    private static final String NODES_OF = """
            [...document.querySelectorAll(".node")].filter(node => [...node.querySelectorAll(".name")]
                .some(name => name.textContent === "%s")).map(node => node.querySelector("h3 a").textContent).join()""";

    @AutoClose
    private PageCluster cluster;

    private Browser browser;
    private PageDriver page;

    @BeforeAll
    void start() {
        cluster = PageCluster.start(SERVICES);
        browser = cluster.browser();
        page = new PageDriver(browser);
        browser.open(PageCluster.URL);
    }

    @Test
    @Order(1)
    void showsTheInstallationAndEachIpUnderItsNode() {
        for (String service : SERVICES) {
            LabNode node = cluster.awaitAnnouncer(cluster.awaitAddress(service));
            browser.await(NODES_OF.formatted(service) + " === '" + node.name() + "'", TIMEOUT);
            page.awaitText("#nodes", cluster.awaitAddress(service));
        }
        assertEquals(3, page.count(".node"));
        page.awaitText("header", "metallb-java", "metallb-system", ProjectFiles.version());
        page.awaitText("#health", "4 of 4 IPs announced");
        page.awaitText("#pools", "home", "4 used");
    }

    @Test
    @Order(2)
    void showsAMoveWithinASecond() {
        String ip = cluster.awaitAddress("shop/web");
        LabNode from = cluster.awaitAnnouncer(ip);
        LabNode to = cluster.lab().node(from.name().equals("node-a") ? "node-b" : "node-a");
        cluster.move("shop/web", to);
        assertTrue(Await.until(TIMEOUT, () -> cluster.replyingNodes(ip).equals(Set.of(to))), "the IP has moved");
        browser.await(NODES_OF.formatted("shop/web") + " === '" + to.name() + "'", Duration.ofSeconds(1));
        String row = "document.querySelector('#nodes a[href=\"#service=shop%2Fweb\"]').closest('li')";
        assertTrue(browser.evaluate(row + ".getAnimations().length > 0").asBoolean(), "the row is highlighted");
        page.awaitText("#history", "shop/web moved from " + from.name() + " to " + to.name() + " (manual");
    }

    @Test
    @Order(3)
    void aProblemHasAFixAndATroubleshootingSection() {
        cluster.create("office/first", "office");
        cluster.awaitAddress("office/first");
        cluster.create("office/second", "office");
        page.awaitText("#problems", "ERROR", "office/second", "Fix:");
        page.click("#problems a[href='#help=pool-exhausted']");
        page.awaitText("#details", "Troubleshooting: pool-exhausted");
        assertTrue(page.count("#details .document > *") > 0);
        page.click("#close");
    }

    @Test
    @Order(4)
    void everyTroubleshootingSectionRendersWithoutMarkup() throws IOException {
        List<String> codes = Files.readAllLines(ProjectFiles.get("docs/troubleshooting/problems.md")).stream()
                .filter(line -> line.startsWith("### "))
                .map(line -> line.substring("### ".length()))
                .toList();
        assertFalse(codes.isEmpty());
        for (String code : codes) {
            String text = browser.evaluate("""
                    import("./help.js").then(help => help.troubleshootingSection("%s"))
                        .then(nodes => nodes.map(node => node.textContent).join(" "))""".formatted(code)).asText();
            assertFalse(text.isBlank() || text.matches("(?s).*(`|\\*\\*|]\\(|\\|---|<!--|-->).*"), code + ": " + text);
        }
    }

    @Test
    @Order(5)
    void theTableSorts() {
        page.awaitRows(List.of("office/second", "git/ssh", "mail/smtp", "office/first", "shop/api", "shop/web"));
        List<String> byName = List.of("shop/api", "office/first", "office/second", "mail/smtp", "git/ssh", "shop/web");
        page.click("th[data-column=name] button");
        page.awaitRows(byName);
        page.click("th[data-column=name] button");
        page.awaitRows(byName.reversed());

        page.filter("pool", "home");
        page.click("th[data-column=ip] button");
        page.awaitRows(SERVICES.stream()
                .sorted(Comparator.comparing(service -> IpAddress.parse(cluster.awaitAddress(service))))
                .toList());
        page.click("#clear-filters");
        page.click("th[data-column=namespace] button");
    }

    @Test
    @Order(6)
    void theTableFiltersAndTheUrlKeepsTheFilters() {
        page.filter("namespace", "office");
        page.awaitRows(List.of("office/first", "office/second"));
        page.filter("state", "Pending");
        page.awaitRows(List.of("office/second"));
        browser.evaluate("window.isBeforeReload = true; location.reload()");
        browser.await("!window.isBeforeReload", TIMEOUT);
        page.awaitRows(List.of("office/second"));
        page.click("#clear-filters");

        LabNode node = cluster.awaitAnnouncer(cluster.awaitAddress("shop/web"));
        page.filter("pool", "home");
        page.filter("node", node.name());
        page.awaitRows(SERVICES.stream()
                .filter(service ->
                        cluster.awaitAnnouncer(cluster.awaitAddress(service)).equals(node))
                .sorted()
                .toList());
        page.click("#clear-filters");

        page.filter("search", cluster.awaitAddress("mail/smtp"));
        page.awaitRows(List.of("mail/smtp"));
        page.submitSearch();
        page.awaitText("#details", "mail/smtp is announced by");
        page.filter("search", "198.51.100.240");
        page.click("#matches a");
        page.awaitText("#details > div", "198.51.100.240", "home");
        page.click("#clear-filters");
    }

    @Test
    @Order(7)
    void userTextStaysText() {
        cluster.create("shop/odd", "<b>x</b><img src=x onerror=document.title=1>");
        page.awaitText("#problems", "<b>x</b>");
        page.click("#services a[href='#service=shop%2Fodd']");
        page.awaitText("#details", "<b>x</b>");
        assertEquals(0, page.count("main img, #details img"));
        String rightToLeftOverride = "import('./dom.js').then(dom => dom.element('p', {}, 'a\\u202eb').textContent)";
        assertEquals("a\\u202eb", browser.evaluate(rightToLeftOverride).asText());
        page.click("#close");
    }

    @Test
    @Order(8)
    void detailsViewsStayCurrentAndHaveUrls() {
        page.click("#services a[href='#service=mail%2Fsmtp']");
        page.awaitText("#details", "mail/smtp is announced by", cluster.awaitAddress("mail/smtp"), "80/TCP");
        // The overview does not show endpoints, so only the periodic refresh can notice this change.
        cluster.runPodsOn("mail/smtp", List.of(cluster.lab().node("node-b")));
        Await.require(
                Duration.ofMillis(500),
                TIMEOUT,
                () -> {
                    page.advanceClock(Duration.ofSeconds(10));
                    return browser.evaluate("/Ready endpoints\\s+on node-b\\n/.test(document.body.innerText)")
                            .asBoolean();
                },
                () -> "the details view shows the old endpoints");
        browser.evaluate("history.back()");
        browser.await("document.querySelector('#details').hidden", TIMEOUT);

        browser.open(PageCluster.URL + "#node=node-b");
        page.awaitText("#details", "node-b", "eth0");
        page.click("#summary a");
        page.awaitText("#details", "Checks", "passed", "failed");
        page.click("#pools a[href='#pool=office']");
        page.awaitText("#details", "Pool office", "198.51.100.250", "L2Advertisement/all", "1 used, 0 free");
        page.click("#details > div > button");
        page.awaitRows(List.of("office/first"));
        page.click("#clear-filters");
    }

    @Test
    @Order(9)
    void anIpConflictIsShownWithItsService() {
        String ip = cluster.awaitAddress("git/ssh");
        ClientHost otherHost = cluster.lab().addClient("other-host", 1);
        otherHost.host().namespace().ip("addr", "add", ip + "/32", "dev", "eth0");
        otherHost.inject(ClaimForm.GRATUITOUS_REPLY.frame(
                otherHost.mac(), IpAddress.parse(ip), cluster.lab().client().mac()));
        page.awaitText("#problems", ip, "git/ssh", otherHost.mac().toString());
        page.click("#services a[href='#service=git%2Fssh']");
        page.awaitText("#details .problem", otherHost.mac().toString());
        assertEquals(0, page.count("#details h2 .ok"));
        page.click("#close");
    }

    @Test
    @Order(10)
    void showsBgpSessionsAndRoutes() {
        Optional<String> missing = Router.unavailable();
        Assumptions.assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
        assertEquals(1, page.count("#peers[hidden]"));
        Bird router = cluster.addRouter();
        // If the controller saw the Service before its pool, the history would keep an AllocationFailed Event.
        page.awaitText("#pools", "routed");
        cluster.create("shop/routed", "routed");
        String prefix = cluster.awaitAddress("shop/routed") + "/32";
        assertTrue(Await.until(TIMEOUT, () -> router.nextHops(prefix).size() == 3), "the router has three paths");
        browser.await(NODES_OF.formatted("shop/routed") + " === 'node-a,node-b,node-c'", TIMEOUT);
        page.awaitText("#peers", "3 of 3 sessions established");
        page.awaitText("#nodes", "BGP bird: 1 route");
        page.awaitText("#services", "BGP: node-a, node-b, node-c → bird");
        browser.await("""
                !/(shop.|pool )routed/.test(["#problems", "#history"]
                    .map(section => document.querySelector(section).innerText).join())""", TIMEOUT);

        router.birdc("disable node_b");
        browser.await(NODES_OF.formatted("shop/routed") + " === 'node-a,node-c'", TIMEOUT);
        page.awaitText("#problems", "bird", "node-b");
        page.awaitText("#history", "BGP session with bird down");
        page.click("#peers a");
        page.awaitText("#details", "BGP peer bird", "2 of 3 sessions", "node-a: 1 route", "node-b: down");
        page.click("#close");

        router.kill();
        page.awaitText("#problems", "shop/routed");
        page.awaitText("#history", "shop/routed had no BGP route");
    }

    @Test
    @Order(11)
    void marksStaleDataAndResumesWithoutAReload() {
        browser.evaluate("window.isSamePage = true");
        cluster.controller().stop();
        page.awaitText("#stale", "The controller is not responding");
        page.awaitText("#stale code", "kubectl -n metallb-system port-forward");
        browser.allowClipboard();
        page.click("#stale .command button");
        page.awaitText("#stale .command button", "Copied");
        assertEquals(
                browser.evaluate("document.querySelector('#stale code').innerText"),
                browser.evaluate("navigator.clipboard.readText()"));

        cluster.startController();
        browser.await("document.querySelector('#stale').hidden", TIMEOUT);
        cluster.create("shop/later", "home");
        page.awaitText("#services", "later");
        assertTrue(browser.evaluate("window.isSamePage").asBoolean());
    }

    @Test
    @Order(12)
    void commandsNameTheContextOfThePage() {
        browser.open(PageCluster.URL + "?context=it%27s%20prod");
        page.awaitText("header", "it's prod");
        String render = "import('./format.js').then(format => format.command(%s).firstChild.textContent)";
        assertEquals(
                "echo 'kubectl x' | kubectl --context='it'\\''s prod' create -f -",
                browser.evaluate(render.formatted("\"echo 'kubectl x' | kubectl create -f -\""))
                        .asText());
        assertEquals(
                "kubectl metallb --context='it'\\''s prod' pools",
                browser.evaluate(render.formatted("'kubectl metallb pools'")).asText());
    }

    @Test
    @Order(13)
    void aHealthyStateAndAnIpv4AddressFitOneLineOnAPhone() {
        browser.show(new Screen(390, 900, false));
        page.awaitText("td .state.ok", "Announced");
        String wrapped = """
                [...document.querySelectorAll("td .state.ok, td .ip")]
                    .filter(cell => cell.offsetHeight > 1.5 * parseFloat(getComputedStyle(cell).lineHeight))
                    .map(cell => cell.textContent).join()""";
        assertEquals("", browser.evaluate(wrapped).asText());
    }
}
