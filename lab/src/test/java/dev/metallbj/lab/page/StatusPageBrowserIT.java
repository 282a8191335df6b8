package dev.metallbj.lab.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.Alone;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.browser.Browser;
import dev.metallbj.lab.node.Node;
import dev.metallbj.lab.probe.ClaimForm;
import dev.metallbj.lab.probe.Client;
import dev.metallbj.lab.router.Bird;
import dev.metallbj.lab.router.Router;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** What a person sees of a cluster on the status page, by a real browser, controller and speakers. One cluster for all. */
@Alone
@NeedsLab
@NeedsBrowser
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StatusPageBrowserIT {
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final List<String> SERVICES = List.of("shop/web", "shop/api", "mail/smtp", "git/ssh");

    /** The names of the nodes under which a Service stands in the map. */
    private static final String NODES_OF = """
            [...document.querySelectorAll("#nodes > ul > li")].filter(node => [...node.querySelectorAll("li span")]
                .some(name => name.textContent === "%s")).map(node => node.querySelector("h3 a").textContent).join()""";

    @AutoClose
    private PageCluster cluster;

    private Browser browser;

    @BeforeAll
    void start() {
        cluster = PageCluster.start(SERVICES);
        browser = cluster.browser();
        browser.open(PageCluster.URL);
    }

    private void awaitText(String part, String text) {
        browser.await("document.querySelector('%s').innerText.includes(`%s`)".formatted(part, text), PATIENCE);
    }

    @Test
    @Order(1)
    void eachAddressStandsUnderTheNodeThatAnswers() {
        for (String service : SERVICES) {
            Node node = cluster.awaitAnswer(cluster.address(service));
            browser.await(NODES_OF.formatted(service) + " === '" + node.name() + "'", PATIENCE);
            awaitText("#nodes", cluster.address(service));
        }
        awaitText("#pools", "home");
        assertEquals(
                3,
                browser.evaluate("document.querySelectorAll('#nodes > ul > li').length")
                        .asInt());
        awaitText("#health", "All 4 addresses are answered");
    }

    @Test
    @Order(2)
    void anAddressThatMovesIsSeenMovingWithinASecond() {
        String ip = cluster.address("shop/web");
        Node from = cluster.awaitAnswer(ip);
        Node to = cluster.lab().nodes().stream()
                .filter(node -> !node.equals(from))
                .findFirst()
                .orElseThrow();
        cluster.move("shop/web", to);
        assertTrue(Await.until(PATIENCE, () -> cluster.answerers(ip).equals(List.of(to))), "it has moved");
        browser.await(NODES_OF.formatted("shop/web") + " === '" + to.name() + "'", Duration.ofSeconds(1));
        assertTrue(
                browser.evaluate(
                                        "document.querySelector('a[href=\"#service=shop%2Fweb\"]').closest('li').getAnimations().length")
                                .asInt()
                        > 0,
                "it travels");
        awaitText("#moves", from.name() + " → " + to.name());
    }

    @Test
    @Order(3)
    void whatWaitsSaysWhyAndWhatHelps() {
        cluster.create("office/first", "office");
        cluster.address("office/first");
        cluster.create("office/second", "office");
        awaitText("#problems", "office/second");
        awaitText("#problems", "no available IPs");
        awaitText("#problems", "Add addresses to a pool");
    }

    @Test
    @Order(4)
    void whatUsersWriteStaysText() {
        cluster.create("shop/odd", "<b>x</b><img src=x onerror=document.title=1>");
        awaitText("#problems", "<b>x</b>");
        browser.evaluate("location.hash = '#service=shop%2Fodd'");
        awaitText("#story", "<b>x</b>");
        browser.evaluate("location.hash = ''");
        assertEquals(0, browser.evaluate("document.images.length").asInt());
    }

    @Test
    @Order(5)
    void aStoryHasAnAddressAndTheWayBackWorks() {
        browser.evaluate("document.querySelector('#nodes a[href=\"#service=mail%2Fsmtp\"]').click()");
        awaitText("#story", "mail/smtp");
        awaitText("#story", cluster.address("mail/smtp"));
        browser.evaluate("history.back()");
        browser.await("document.querySelector('#story').hidden", PATIENCE);
        browser.open(PageCluster.URL + "#node=node-b");
        awaitText("#story", "node-b");
        browser.evaluate("location.hash = ''");
    }

    @Test
    @Order(6)
    void anAddressThatAnotherMachineClaimsIsShownWithItsService() {
        String ip = cluster.address("git/ssh");
        Client stranger = cluster.lab().addClient("stranger", 1);
        stranger.host().namespace().ip("addr", "add", ip + "/32", "dev", "eth0");
        stranger.inject(ClaimForm.GRATUITOUS_REPLY.frame(
                stranger.mac(), IpAddress.parse(ip), cluster.lab().client().mac()));
        awaitText("#problems", ip + " of git/ssh: another host (MAC " + stranger.mac());
    }

    @Test
    @Order(7)
    void sessionsAndRoutesAreShownAsTheRouterHasThem() {
        Optional<String> missing = Router.unavailable();
        Assumptions.assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
        assertTrue(browser.evaluate("document.querySelector('#peers').hidden").asBoolean());
        Bird router = cluster.addRouter();
        cluster.create("shop/routed", "routed");
        String prefix = cluster.address("shop/routed") + "/32";
        assertTrue(Await.until(PATIENCE, () -> router.nextHops(prefix).size() == 3), "the router has three paths");
        browser.await(NODES_OF.formatted("shop/routed") + " === 'node-a,node-b,node-c'", PATIENCE);
        awaitText("#peers", "3 of 3 sessions up");
        awaitText("#nodes", "BGP to bird: 1 route");
        browser.await(
                "!/(shop.|pool )routed/.test(document.querySelector('#problems').innerText + document.querySelector('#moves').innerText)",
                PATIENCE);

        router.birdc("disable node_b");
        browser.await(NODES_OF.formatted("shop/routed") + " === 'node-a,node-c'", PATIENCE);
        awaitText("#problems", "1 BGP session of 3 with bird is down");
        awaitText("#moves", "bird session down");

        router.kill();
        awaitText("#problems", "It is unreachable by BGP: all its sessions with bird are down.");
    }

    @Test
    @Order(8)
    void aControllerThatIsAwayIsSaidAndTheNextOneIsSeenWithoutAReload() {
        browser.evaluate("window.isSame = true");
        cluster.stopController();
        awaitText("#stale", "the controller does not answer");
        awaitText("#stale", "kubectl -n metallb-system port-forward");
        cluster.startController();
        browser.await("document.querySelector('#stale').hidden", PATIENCE);
        cluster.create("shop/later", "home");
        awaitText("#nodes", "shop/later");
        assertTrue(browser.evaluate("window.isSame").asBoolean());
    }
}
