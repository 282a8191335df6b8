package dev.metallbj.controller.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.IpFamily;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.controller.diagnosis.snapshot.BgpState;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two Services with externalTrafficPolicy: Local share an IP. */
class SharedIpDiagnosisTest {
    private static final String WHY = "/why?service=shop/mail";

    private final TestCluster cluster = new TestCluster();
    private final TestCluster.TestService web = cluster.service("web");
    private final TestCluster.TestService mail = cluster.service("mail");

    SharedIpDiagnosisTest() {
        cluster.reports.values().forEach(report -> report.ruleSet = 6);
        mail.addresses = web.addresses;
        mail.sharesIp = true;
        web.sharesIp = true;
    }

    @Test
    void theNodeThatServesBothRanksFirst() {
        mail.on("b").local("a", "b");
        web.on("b").local("b", "c");
        mail.home = "a";
        web.home = "a";

        cluster.run(WHY)
                .assertHas(
                        0,
                        "shared: shop/mail on a, b; shop/web on b, c.",
                        "Eligible: a, b. b ranks first; a is next, but it can serve fewer of the Services",
                        "c: Not eligible");
    }

    @Test
    void whatIfReportsAServiceThatWouldBeLeftOut() {
        mail.on("a").local("a");
        web.on("a").local("a", "b");

        cluster.run("/what-if?node=a")
                .assertHas(
                        1,
                        "1 would have no eligible node",
                        "shop/mail 198.18.0.1 none none",
                        "shop/web 198.18.0.1 b b");
    }

    @Test
    void theFixForASingleNodeCoversAllServicesOfTheIp() {
        mail.on("b").local("b");
        web.on("b").local("a", "b", "c");
        cluster.waitForGracePeriod();

        cluster.run("/doctor")
                .assertHas(0, "Only node b can announce the IP", "run Pods of all Services that share the IP on");
    }

    @Test
    void aServiceWhoseOnlyNodeHasFailedIsNotLeftOut() {
        mail.local("b");
        web.on("a").local("a", "b", "c");
        List.of("a", "c").forEach(node -> cluster.report(node).deadPeers.put("b", cluster.now));
        cluster.waitForGracePeriod();

        assertEquals(List.of("error no-local-endpoint/no_live_speaker", "warning node-down/b"), cluster.problems());
        cluster.run(WHY).assertHas(1, "the only node with a ready Pod is b");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aServiceThatIsLeftOutNamesTheOther(boolean usesBgp) {
        mail.local("b");
        web.local("a");
        if (usesBgp) {
            cluster.advertisements = List.of();
            cluster.peer("tor", IpFamily.IPV4);
            cluster.bgpAdvertisements.add(
                    new Advertisement("all", Set.of("home"), List.of(), List.of(), Set.of(), 32, 128, 0, 0, List.of()));
            cluster.sessions.put(
                    "a",
                    List.of(new BgpState.Session("a", "tor", "198.51.100.1", "Established", "", 1, cluster.now, "")));
            web.routedBy("a");
        } else {
            web.on("a");
        }
        assertEquals(List.of(), cluster.problems(), "a rolling update separates the Pods for a moment");

        cluster.waitForGracePeriod();
        assertEquals(List.of("error shared-ip-elsewhere/198.18.0.1"), cluster.problems());
        cluster.run(WHY).assertHas(1, "(shop/mail on b; shop/web on a)", "Pod affinity");
        cluster.run("/why?service=shop/web").assertHas(0);
    }
}
