package dev.metallbj.lab.page;

import static dev.metallbj.lab.page.ScriptedController.DETAILS;
import static dev.metallbj.lab.page.ScriptedController.OVERVIEW;
import static dev.metallbj.lab.page.ScriptedController.parse;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.browser.Browser;
import dev.metallbj.lab.browser.Browser.Screen;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.network.Relay;
import dev.metallbj.lab.process.Processes;
import dev.metallbj.lab.run.Await;
import dev.metallbj.lab.run.Run;
import dev.metallbj.runtime.cli.Flag;
import dev.metallbj.runtime.cli.ValueType;
import dev.metallbj.runtime.http.HttpPort;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Tests the status page's search, times, layout and handling of old data in a real browser, without a cluster. */
@NeedsLab
@NeedsBrowser
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PageInteractionIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(8);
    private static final Duration DETAILS_REFRESH_INTERVAL = Duration.ofSeconds(10);
    private static final Screen DESKTOP = new Screen(1280, 800, false);
    private static final Screen PHONE = new Screen(390, 800, false);
    private static final String HEALTHY_TITLE = "6 of 6 IPs announced · metallb-java";
    private static final String UNKNOWN_TITLE = "Status unknown · metallb-java";

    private ScriptedController controller;
    private Run run;
    private NetworkSegment segment;
    private HttpPort port;
    private Relay relay;
    private Browser browser;
    private PageDriver page;

    @BeforeAll
    void start() throws Exception {
        run = Run.begin();
        segment = NetworkSegment.create(run);
        browser = Browser.start(new Processes(run), segment.namespace());
        browser.setTimeZone("Asia/Tokyo");
        page = new PageDriver(browser);
    }

    /** Each test has its own port, so that no late request of the previous page reaches its controller. */
    @BeforeEach
    void serve() throws Exception {
        controller = new ScriptedController();
        port = HttpPort.openOnLoopback(Flag.of("port", ValueType.port(), 0, ""), 0, controller::at);
        relay = Relay.startInside(segment.namespace(), port.port());
    }

    @AfterEach
    void reset() throws IOException {
        try (HttpPort _ = port;
                Relay _ = relay) {
            browser.setHidden(false);
            browser.open("about:blank");
            await("location.href === 'about:blank'");
            controller.hang();
        }
    }

    @AfterAll
    void stop() throws IOException {
        try (Run _ = run) {
            browser.close();
        }
    }

    @Test
    void theSearchPutsAnExactMatchFirstAndFindsWhatUsersPaste() {
        controller.addService("apps/kube-prometheus-stack-grafana", "198.51.100.10", "2001:db8::a10");
        controller.addService("monitoring/grafana", "198.51.100.1", "2001:db8::a1");
        open(DESKTOP, "");
        String service = "#service=monitoring/grafana";
        assertSearches(
                service,
                "grafana",
                " Grafana ",
                "\"monitoring/grafana\"",
                "service/grafana",
                "svc/grafana",
                "grafana:3000",
                "monitoring/grafana:http",
                "grafana.monitoring",
                "http://grafana.monitoring.svc.cluster.local:3000/login",
                "monitoring   grafana   LoadBalancer   192.0.2.7",
                "::a1",
                "db8::a1");
        assertSearches(
                "#address=198.51.100.1",
                "198.51.100.1",
                "198.51.100.1:443",
                "198.51.100.1/32",
                "198.51.100.1.",
                "(198.51.100.1)",
                "[\"198.51.100.1\"]",
                "198.51.100.1:80/TCP",
                "198.51.100.1,2001:db8::a1",
                "::ffff:198.51.100.1",
                "https://admin@198.51.100.1:8443/a?b=c#d");
        assertSearches(
                "#address=2001:db8::a1",
                "2001:db8::a1",
                "[2001:db8::a1]",
                "[2001:db8::a1]:443",
                "2001:db8::a1/128",
                "2001:0DB8:0:0:0:0:0:00A1",
                "http://[2001:db8::a1]:8080/");

        // A complete IP is looked up, even if it is the beginning of another one.
        assertEquals("apps/kube-prometheus-stack-grafana #address=2001:db8::a", search("2001:db8::a"));
        page.awaitText("#matches", "Look up 2001:db8::a");
        assertEquals("none #address=192.0.2.9", search("http://192.0.2.9/"));
        assertEquals("none ", search("http://[/"));
    }

    @Test
    void aLineOfKubectlOpensTheServiceWithItsNameAndIp() {
        controller.addService("apps/grafana", "198.51.100.10");
        controller.addService("monitoring/alerts", "198.51.100.1");
        controller.addService("monitoring/grafana", "198.51.100.1", "2001:db8::a1");
        controller.addService("shop/grafana");
        open(DESKTOP, "");
        String columns = "   LoadBalancer   192.0.2.7   198.51.100.1,2001:db8::a1   80:31000/TCP   5d";
        assertSearches(
                "#service=monitoring/grafana",
                "grafana" + columns,
                "service/grafana" + columns,
                "monitoring   grafana" + columns,
                "monitoring   service/grafana" + columns);
        assertEquals("shop/grafana #service=shop/grafana", search("grafana   LoadBalancer   192.0.2.8   <pending>"));
    }

    @Test
    void theSlashKeyStartsANewSearch() {
        controller.addService("monitoring/grafana", "198.51.100.1");
        controller.addService("mail/smtp", "198.51.100.2");
        open(DESKTOP, "");
        browser.type("/grafana");
        page.awaitRows(List.of("monitoring/grafana"));

        page.submitSearch();
        await("!document.querySelector('#details').hidden");
        browser.type("/mail/smtp");
        assertEquals("mail/smtp", text("document.querySelector('#search').value"));
        page.awaitRows(List.of("mail/smtp"));
    }

    @Test
    void aSearchReplacesTheLastOneWhileTheFieldHasTheFocus() {
        controller.addService("monitoring/grafana", "198.51.100.1");
        controller.addService("mail/smtp", "198.51.100.2");
        open(DESKTOP, "");
        browser.type("/198.51.100.1");
        browser.press("Enter", 13);
        await("!document.querySelector('#details').hidden");
        browser.press("Escape", 27);
        await("document.querySelector('#details').hidden && document.activeElement.id === 'search'");

        browser.type("/198.51.100.2");
        browser.press("Enter", 13);
        assertEquals("198.51.100.2", text("document.querySelector('#search').value"));
        await("location.hash === '#address=198.51.100.2' && !document.querySelector('#details').hidden");

        // Without a match, no details open, and the field never loses the focus.
        browser.type("/nothing");
        browser.press("Enter", 13);
        browser.type("/monitoring/grafana");
        assertEquals("monitoring/grafana", text("document.querySelector('#search').value"));
    }

    private void assertSearches(String fragment, String... texts) {
        assertAll(
                Stream.of(texts).map(text -> () -> assertEquals("monitoring/grafana " + fragment, search(text), text)));
    }

    /** Returns the first row, and the view that Enter opens. */
    private String search(String text) {
        browser.evaluate("history.replaceState(null, '', '/')");
        page.filter("search", text);
        page.submitSearch();
        return text("""
                decodeURIComponent(
                    `${document.querySelector("tbody a")?.hash.split("=")[1] ?? "none"} ${location.hash}`)""");
    }

    @Test
    void theUrlKeepsThePageOfTheTable() {
        addServices(101);
        open(DESKTOP, "?page=2");
        assertEquals("51–100 of 101 Services", textOf("#matches"));
        page.click("#next-page");
        assertEquals("?page=3", text("location.search"));
        page.filter("search", "web");
        assertEquals("?search=web", text("location.search"));

        open(DESKTOP, "?page=9");
        assertEquals("101–101 of 101 Services", textOf("#matches"));
        open(DESKTOP, "?page=x");
        assertEquals("1–50 of 101 Services", textOf("#matches"));
    }

    @Test
    void backAndForwardShowTheDetailsAndFiltersOfTheUrl() {
        controller.addService("shop/web", "198.51.100.1");
        open(DESKTOP, "");
        page.filter("search", "198.51.100.1");
        // A scripted view has the title that was set when it was loaded, so an outdated view is recognizable.
        navigate("document.querySelector('tbody a[href^=\"#service\"]').click()", "service=shop%2Fweb");
        assertEquals("details-title", text("document.activeElement.id"));
        navigate("document.querySelector('tbody a[href^=\"#node\"]').click()", "node=node-a");
        page.filter("search", "");

        navigate("history.back()", "service=shop%2Fweb");
        assertEquals("198.51.100.1", text("document.querySelector('#search').value"));
        navigate("history.forward()", "node=node-a");
        assertEquals("", text("document.querySelector('#search').value"));
        assertEquals(4, controller.requests(DETAILS), "each view is loaded once");

        browser.evaluate("history.go(-2)");
        await("location.hash === '' && document.querySelector('#details').hidden");
        navigate("history.go(2)", "node=node-a");
    }

    private void navigate(String script, String fragment) {
        controller.editDetails(details -> details.put("title", fragment));
        browser.evaluate(script);
        await("location.hash === '#" + fragment + "' && document.querySelector('#details').checkVisibility()"
                + " && document.querySelector('#details-title').innerText.includes('" + fragment + "')");
    }

    @Test
    void allTimesAreInTheZoneOfTheBrowserExceptInCommands() {
        String message = "Down since 2027-01-04T17:41:39.123Z; 2 IPs failed over at 17:41:40 UTC. 2027-13-45T00:00:00Z";
        String expected =
                "Down since 2027-01-05 02:41:39 GMT+9; 2 IPs failed over at 02:41:40 GMT+9. 2027-13-45T00:00:00Z";
        String command = "kubectl logs x --since-time 2027-01-04T17:41:39Z";
        ObjectNode problem = problem("Node down").put("text", message).put("remedy", "Run `" + command + "`.");
        controller.editOverview(overview -> {
            controller.addService("shop/web", "198.51.100.1").put("text", message);
            overview.withArray("findings").add(problem);
            overview.withArray("notes").add(problem);
        });
        controller.editDetails(details -> details.withArray("events").add(event(message)));
        open(DESKTOP, "#service=shop%2Fweb");
        page.awaitText("#details", "Events");
        for (String selector : List.of("#problems", "#notes", "#details", "td .reason")) {
            assertTrue(textOf(selector).contains(expected), textOf(selector));
        }
        assertEquals(expected, text("document.querySelector('td .reason').title"));
        assertEquals("2026-01-01 18:00:00 GMT+9", text("document.querySelector('td time').title"));
        assertEquals(command, textOf("#problems code"));
    }

    @Test
    void longNamesAndStatesStayInViewAndReadable() {
        controller.editOverview(overview -> {
            overview.withArray("findings").add(problem("L2Advertisement selects no interface"));
            controller
                    .addService("monitoring/kube-prometheus-stack-prometheus-thanos-ext", "198.51.100.100")
                    .put("level", "warning")
                    .put("text", "A long reason. ".repeat(20))
                    .withArray("problems")
                    .add("problem");
            controller
                    .addService("n".repeat(63) + "/" + "s".repeat(63), "2001:db8:1111:2222:3333:4444:5555:6666")
                    .put("pool", "p".repeat(63))
                    .put("node", "worker-17.rack-3.datacenter-west.example.com");
        });
        open(DESKTOP, "");
        for (String fragment : List.of("", "#checks=all")) {
            browser.evaluate("location.hash = '" + fragment + "'");
            await("document.querySelector('#details').hidden === " + fragment.isEmpty());
            for (int width : List.of(320, 390, 600, 768, 900, 1024, 1280)) {
                browser.show(new Screen(width, 800, false));
                String where = width + " px " + fragment;
                assertEquals(
                        0, number("(e => e.scrollWidth - e.clientWidth)(document.querySelector('.table'))"), where);
                assertEquals(width, number("document.documentElement.scrollWidth"), where);
                assertTrue(number("document.querySelector('tbody td:nth-child(2)').clientWidth") >= 100, where);
            }
        }
        assertTrue(isOnScreen("td a[href='#node=node-a']") && isOnScreen("td .state"));
    }

    @Test
    void aNodeCardMarksOnlyAnIpThatIsKnownToFail() {
        controller.editOverview(overview -> {
            overview.withArray("nodes").add(parse("""
                    {"name": "node-a", "level": "ok", "status": "Announcing", "links": [], "sessions": [], "problems": []}"""));
            controller
                    .addService("shop/partly", "198.51.100.1", "2001:db8::1")
                    .put("level", "error")
                    .withArray("unannounced")
                    .add("2001:db8::1");
            controller
                    .addService("shop/port", "198.51.100.2", "2001:db8::2")
                    .put("level", "warning")
                    .withArray("unannounced");
        });
        open(DESKTOP, "");
        assertEquals("198.51.100.1\n✕2001:db8::1shop/partly", textOf(".node li:nth-child(1)"));
        assertEquals("198.51.100.2\n2001:db8::2!shop/port", textOf(".node li:nth-child(2)"));
    }

    @Test
    void aServiceRowDoesNotCallItsOwnNodeDown() {
        controller.editOverview(overview -> {
            overview.withArray("findings").add(problem("Node down").put("code", "node-down"));
            controller
                    .addService("shop/web", "198.51.100.1")
                    .put("level", "warning")
                    .withArray("problems")
                    .add("problem");
        });
        open(DESKTOP, "");
        assertEquals("!Endpoint on a failed node", textOf("td .state"));
    }

    @Test
    void anOutageThatHasEndedIsNotShownAsCurrent() {
        controller.editOverview(overview -> overview.withArray("moves").add(parse("""
                {"time": "2026-01-01T09:00:00Z", "epochMillis": 1, "service": "shop/web", "from": "node-b", "to": "",
                 "cause": "resolved", "silentMillis": 0}""")));
        open(DESKTOP, "");
        page.awaitText("#history", "shop/web reported down on node-b, but recovered (duration unknown)");
    }

    @Test
    void aHistoryLineNamesTheFailedNodeAndOpensToListItsServices() {
        List<ObjectNode> failures = Stream.of(1, 2, 3, 4, 5)
                .map(i -> parse("""
                        {"time": "2026-01-01T09:00:00Z", "from": "node-b", "to": "", "cause": "failed", "silentMillis": 0}""").put("epochMillis", i).put("service", "shop/web-" + i))
                .toList();
        controller.editOverview(overview -> overview.withArray("moves").addAll(failures.subList(0, 4)));
        controller.editDetails(details -> details.withArray("moves").addAll(failures.subList(0, 4)));
        open(PHONE, "#node=node-b");
        List<String> views = List.of("#history", "#details");
        for (String view : views) {
            page.awaitText(view, "4 Services presumed down: node-b or its speaker was unreachable");
            assertFalse(text("document.querySelector('" + view + "').innerText").contains("shop/web-1"));
            page.click(view + " summary");
            page.awaitText(view, "shop/web-1, shop/web-2, shop/web-3, shop/web-4");
        }
        assertEquals(PHONE.width(), number("document.documentElement.scrollWidth"));

        controller.editDetails(details -> details.withArray("moves").add(failures.getLast()));
        controller.editOverview(overview -> overview.withArray("moves").add(failures.getLast()));
        views.forEach(view -> page.awaitText(view, "5 Services", "shop/web-5"));
    }

    @Test
    void dataThatIsNotLoadedIsNotShownAsEmpty() {
        controller.editOverview(overview ->
                overview.withArray("incomplete").add("services").add("nodes").add("events"));
        open(DESKTOP, "#pool=home");
        page.awaitText("#details", "has not been loaded");
        assertEquals("", text("document.querySelector('main').innerText"));

        controller.editOverview(overview -> overview.withArray("incomplete").remove(0));
        page.awaitText("main", "0 Services, 0 of 0 checks passed", "Pools");
        assertEquals(2, page.count("#nodes[hidden], #history[hidden]"));

        controller.editOverview(overview -> overview.withArray("incomplete").removeAll());
        page.awaitText("main", "0 nodes", "Nodes", "History");
    }

    @Test
    void theNoticeAboutOldDataIsInViewOnAScrolledPageAndInADetailsView() {
        addServices(50);
        open(PHONE, "#service=shop%2Fweb-1");
        page.awaitText("#details", "is announced");
        browser.evaluate("scrollTo(0, 1000)");
        controller.fail(OVERVIEW, DETAILS);
        page.advanceClock(Duration.ofMinutes(5));
        await("!document.querySelector('#stale').hidden");
        assertEquals("1", text("getComputedStyle(document.querySelector('#details')).opacity"));
        assertTrue(isOnScreen("#details-stale"));
        assertEquals("The controller is not responding. This view is 5m old.", textOf("#details-stale"));
        page.click("#close");
        assertTrue(number("scrollY") >= 1000 && isOnScreen("#stale-title"));
        assertEquals("Disconnected · metallb-java", text("document.title"));
    }

    @Test
    void aHiddenTabSendsNoRequestsAndItsDataIsUnknownUntilTheNextResponse() {
        open(DESKTOP, "#service=shop%2Fweb");
        page.awaitText("#details", "is announced");
        controller.hang(OVERVIEW);
        assertTrue(Await.until(TIMEOUT, controller::hasWaitingRequest));
        browser.setHidden(true);
        assertEquals(UNKNOWN_TITLE, text("document.title"));

        // The last poll's response must not restore the title.
        controller.editOverview(_ -> controller.addService("shop/last", "198.51.100.1"));
        controller.hang();
        await("document.querySelector('tbody tr') !== null");
        assertTrue(Await.until(TIMEOUT, () -> controller.requests(DETAILS) == 2), "the details view reloads");
        assertEquals(UNKNOWN_TITLE, text("document.title"));
        int requests = controller.requests(OVERVIEW) + controller.requests(DETAILS);
        page.advanceClock(Duration.ofMinutes(5));
        Await.pause(Duration.ofMillis(1200));
        assertEquals(requests, controller.requests(OVERVIEW) + controller.requests(DETAILS));

        controller.hang(OVERVIEW);
        browser.setHidden(false);
        assertUnknown();
        controller.hang();
        await("document.title === '" + HEALTHY_TITLE + "' && !document.querySelector('.stale')");
    }

    @Test
    void dataIsUnknownAfterASleepEvenIfARequestFromBeforeItCompletes() {
        open(DESKTOP, "");
        controller.hang(OVERVIEW);
        assertTrue(Await.until(TIMEOUT, controller::hasWaitingRequest));
        page.advanceClock(Duration.ofHours(8));
        browser.await("document.title === '" + UNKNOWN_TITLE + "'", Duration.ofSeconds(3));
        assertUnknown();

        controller.hang(OVERVIEW);
        assertTrue(Await.until(TIMEOUT, controller::hasWaitingRequest));
        assertUnknown();
    }

    private void assertUnknown() {
        assertEquals(UNKNOWN_TITLE, text("document.title"));
        assertEquals("?Status unknown", textOf("h1"));
        assertEquals(1, page.count("body.stale #health.unknown"));
    }

    @Test
    void aHeadlineWithOnlyANoteIsNeutral() {
        controller.editOverview(overview -> {
            overview.set("health", parse("{\"level\": \"note\", \"headline\": \"1 Service has no Pods\"}"));
            overview.withArray("checks").add(parse("{\"name\": \"Endpoints\", \"level\": \"note\"}"));
        });
        open(DESKTOP, "#checks=all");
        assertEquals("1 Service has no Pods · metallb-java", text("document.title"));
        for (String selector : List.of("h1", "h1 .icon")) {
            assertEquals(
                    text("getComputedStyle(document.body).color"),
                    text("getComputedStyle(document.querySelector('" + selector + "')).color"));
        }
        page.awaitText("#summary", "1 of 1 check passed");
        page.awaitText("#details", "passed, with a note");
    }

    @Test
    void aDetailsViewRefreshesRarelyAndKeepsTheScrollPositionFocusAndSelection() {
        controller.editDetails(details -> {
            details.withArray("others").add(parse("{\"node\": \"node-b\", \"text\": \"It has an endpoint.\"}"));
            for (int i = 0; i < 50; i++) {
                details.withArray("events").add(event("Event " + i));
            }
        });
        open(DESKTOP, "#service=shop%2Fweb");
        page.awaitText("#details", "Event 49");
        browser.evaluate("""
                window.selected = document.querySelector("#details .timeline li:nth-child(20) div");
                document.querySelector("#details li a").focus();
                getSelection().selectAllChildren(selected);
                selected.scrollIntoView({block: "center"})""");
        int position = number("selected.getBoundingClientRect().top");
        awaitPolls(2);
        assertEquals(1, controller.requests(DETAILS));

        controller.editDetails(details -> {
            details.withArray("rules").add("A new section");
            details.withObject("/others/0").put("text", "It has no endpoint.");
            details.withArray("events").insert(0, event("A new Event")).remove(50);
        });
        page.advanceClock(DETAILS_REFRESH_INTERVAL);
        await("document.querySelector('#details').innerText.includes('A new Event')");
        page.awaitText("#details", "A new section", "node-b: It has no endpoint.");
        assertFalse(textOf("#details").contains("Event 49"));
        assertEquals(2, controller.requests(DETAILS));
        assertEquals("node-b", text("document.activeElement.textContent"));
        assertEquals("nodeAssigned Event 19", text("getSelection().toString()"));
        assertEquals(position, number("selected.getBoundingClientRect().top"), 1);
    }

    @Test
    void aDetailsViewThatWasOpenedWithoutAConnectionLoadsWhenItReturns() {
        open(DESKTOP, "");
        controller.fail(OVERVIEW, DETAILS);
        awaitPolls(2);
        browser.evaluate("location.hash = '#service=shop%2Fweb'");
        await("document.querySelector('#details h2 .unknown') !== null");
        String message = textOf("#details > div");
        controller.fail();
        await("document.querySelector('#details').innerText.includes('is announced')");
        assertEquals("The controller is not responding.", message);
    }

    @Test
    void aDetailsViewDoesNotWaitForThePreviousOne() {
        controller.hang(DETAILS);
        open(DESKTOP, "#service=shop%2Fweb");
        page.awaitText("#details", "Loading");
        page.click("#summary a");
        browser.await("document.querySelector('#details-title').innerText === 'Checks'", Duration.ofSeconds(3));
    }

    private void addServices(int count) {
        for (int i = 1; i <= count; i++) {
            controller.addService("shop/web-" + i, "198.51.100." + i);
        }
    }

    private static ObjectNode problem(String title) {
        return parse("""
                {"id": "problem", "code": "no-interface", "level": "warning", "services": [], "serviceCount": 0}""").put("title", title);
    }

    private static ObjectNode event(String text) {
        return parse("{\"time\": \"2026-01-01T09:00:00Z\", \"reason\": \"nodeAssigned\"}")
                .put("text", text);
    }

    private void open(Screen screen, String queryAndFragment) {
        browser.show(screen);
        browser.evaluate("window.isPrevious = true");
        browser.open("http://127.0.0.1:" + relay.port() + "/" + queryAndFragment);
        browser.await("!window.isPrevious && !document.querySelector('main').hidden", Duration.ofSeconds(30));
    }

    private void awaitPolls(int count) {
        int expected = controller.requests(OVERVIEW) + count;
        assertTrue(Await.until(TIMEOUT, () -> controller.requests(OVERVIEW) >= expected), "the page polls");
    }

    private void await(String expression) {
        browser.await(expression, TIMEOUT);
    }

    /** Returns whether the middle of an element is in the viewport, and not covered. */
    private boolean isOnScreen(String selector) {
        return browser.evaluate("""
                (target => {
                    const {x, y, width, height} = target.getClientRects()[0];
                    return target.contains(document.elementFromPoint(x + width / 2, y + height / 2));
                })(document.querySelector("%s"))""".formatted(selector)).asBoolean();
    }

    private String textOf(String selector) {
        return text("document.querySelector('" + selector + "').textContent");
    }

    private String text(String expression) {
        return browser.evaluate(expression).asText();
    }

    private int number(String expression) {
        return browser.evaluate(expression).asInt();
    }
}
