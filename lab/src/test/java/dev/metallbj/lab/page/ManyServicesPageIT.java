package dev.metallbj.lab.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.diagnosis.StatusHandler;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.browser.Browser;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.network.Relay;
import dev.metallbj.lab.process.Processes;
import dev.metallbj.lab.run.Run;
import dev.metallbj.runtime.cli.Flag;
import dev.metallbj.runtime.cli.ValueType;
import dev.metallbj.runtime.http.HttpPort;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the status page in a real browser with generated data for 10,000 Services on 30 nodes. */
@NeedsLab
@NeedsBrowser
@Tag("slow")
class ManyServicesPageIT {
    private static final int SERVICES = 10_000;
    private static final int PENDING = 700;
    private static final int PAGE_SIZE = 50;

    @Test
    void sortsFiltersAndPagesAllServicesButRendersOnlySome() throws Exception {
        LargeOverview overview = new LargeOverview(30, SERVICES, PENDING);
        Flag<Integer> flag = Flag.of("port", ValueType.port(), 0, "");
        try (Run run = Run.begin();
                HttpPort port = HttpPort.openOnLoopback(flag, 0, new StatusHandler(overview)::at)) {
            NetworkSegment segment = NetworkSegment.create(run);
            try (Relay relay = Relay.startInside(segment.namespace(), port.port());
                    Browser browser = Browser.start(new Processes(run), segment.namespace())) {
                PageDriver page = new PageDriver(browser);
                browser.open("http://127.0.0.1:" + relay.port() + "/");
                page.awaitText("#summary", "10,000 Services, 30 nodes");
                int elements = page.count("*");
                assertTrue(elements < 2_000, elements + " elements");

                page.awaitText("#nodes > button", "Show 22 more");
                page.click("#nodes > button");
                assertEquals(30, page.count(".node"));
                overview.move(SERVICES - 1, "node-7");
                page.awaitText(".node:nth-child(8)", "node-7", LargeOverview.name(SERVICES - 1));

                page.awaitText("#problems button", "696 more");
                page.click("#problems button");
                page.awaitText("#matches", "1–50 of 700 Services", "Pool exhausted");
                page.click("#clear-filters");

                page.click("th[data-column=ip] button");
                page.awaitRows(onePageFrom(PENDING));
                page.click("#next-page");
                page.awaitRows(onePageFrom(PENDING + PAGE_SIZE));

                page.filter("search", "service-9876");
                page.awaitRows(List.of(LargeOverview.name(9876)));
            }
        }
    }

    private static List<String> onePageFrom(int index) {
        return IntStream.range(index, index + PAGE_SIZE)
                .mapToObj(LargeOverview::name)
                .toList();
    }
}
