package dev.metallbj.lab.page;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.page.StatusPage;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.browser.Browser;
import dev.metallbj.lab.network.Relay;
import dev.metallbj.lab.network.Segment;
import dev.metallbj.lab.process.Processes;
import dev.metallbj.lab.run.Run;
import dev.metallbj.runtime.cli.Flag;
import dev.metallbj.runtime.cli.ValueType;
import dev.metallbj.runtime.http.HttpPort;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The status page of 10,000 Services on 30 nodes in a real browser: as the controller serves it, without the minutes that it takes to make such a cluster. */
@NeedsLab
@NeedsBrowser
class ManyServicesPageIT {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final int SERVICES = 10_000;
    private static final int WAITING = 700;

    @Test
    void tenThousandServicesAreCountedAndFoundAndOnlySomeAreDrawn() throws Exception {
        ManyRows rows = new ManyRows(30, SERVICES, WAITING);
        StatusPage page = new StatusPage(rows, "1.0.0", "kubectl port-forward");
        Flag<Integer> flag = Flag.of("port", ValueType.port(), 0, "");
        try (Run run = Run.begin();
                HttpPort port = HttpPort.openOnLoopback(flag, 0, page::at)) {
            Segment segment = Segment.create(run);
            try (Relay relay = Relay.startInside(segment.namespace(), port.port());
                    Browser browser = Browser.start(new Processes(run), segment.namespace())) {
                browser.open("http://127.0.0.1:" + relay.port() + "/");
                browser.await("document.querySelector('#summary').innerText.startsWith('10,000 Services')", PATIENCE);
                browser.await("document.querySelector('#problems').innerText.includes('696 more')", PATIENCE);
                int elements = browser.evaluate("document.querySelectorAll('*').length")
                        .asInt();
                assertTrue(elements < 2_000, elements + " elements");

                String moved = rows.move(SERVICES - 1, 7);
                browser.await("""
                        [...document.querySelectorAll("#nodes > ul > li")]
                            .find(node => node.innerText.startsWith("node-7")).innerText.includes("%s")""".formatted(moved), PATIENCE);

                browser.evaluate("""
                        document.querySelector("#search").value = "service-9876";
                        document.querySelector("#search").dispatchEvent(new Event("input"))""");
                browser.await("document.querySelector('#found').innerText.startsWith('1 found')", PATIENCE);
            }
        }
    }
}
