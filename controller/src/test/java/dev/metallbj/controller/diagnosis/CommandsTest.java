package dev.metallbj.controller.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.TestCluster.Output;
import dev.metallbj.controller.diagnosis.TestCluster.TestService;
import dev.metallbj.controller.diagnosis.snapshot.UnmanagedService;
import dev.metallbj.text.ControlCharacters;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The output of the plugin's commands in layer 2 mode. */
class CommandsTest {
    private final TestCluster cluster = new TestCluster();
    private final TestService web = cluster.service("web").on("a");

    @Test
    void statusListsNodesAndPoolsBelowTheSummary() {
        assertEquals(new Output(0, """
                1 of 1 IP announced

                NODE   STATE        IPS   INTERFACES   SPEAKER   NOTE
                a      Announcing   1     eth0         1.0.0     -
                b      Ready        0     eth0         1.0.0     -
                c      Ready        0     eth0         1.0.0     -

                POOL   IPV4 USED   FREE   IPV6 USED   FREE   ADDRESSES                   NOTE
                home   1           255    -           -      198.18.0.0-198.18.255.255   -
                """), cluster.run("/status"));
        cluster.service("empty").endpoints = Set.of();
        cluster.run("/status").assertHas(0, "1 of 2 IPs announced, 1 warning; 1 Service has no ready endpoints\n");
    }

    @Test
    void wideNodesShowEachFailoverTime() {
        cluster.report("b").failoverTime = Optional.of(Duration.ofMillis(2_500));
        cluster.run("/nodes?format=wide").assertHas(0, "POD FAILOVER TIME\n", " -\nb ", " 2500ms\nc ");
    }

    @Test
    void servicesFiltersByNamespacePoolAndNode() {
        cluster.service("mail").on("b");
        assertEquals(new Output(0, """
                NAME   IP           POOL   NODE   PEERS   STATE       AGE
                mail   198.18.0.2   home   b      -       Announced   2h
                web    198.18.0.1   home   a      -       Announced   2h
                """), cluster.run("/services?namespace=shop&pool=home"));
        cluster.run("/services?node=a&format=wide")
                .assertHas(
                        0,
                        "AGE PORTS INTERFACES HOME PROBLEM\nshop web 198.18.0.1 home a - Announced 2h 80/TCP eth0 a -\n");
        cluster.run("/services?node=a&format=yaml").assertHas(0, "items:\n- name: \"shop/web\"\n level: \"ok\"\n");
        cluster.run("/services?namespace=other").assertHas(0, "No LoadBalancer Services found in namespace other.");
        cluster.run("/services?pool=x").assertHas(1, "error: pool \"x\" not found; the pools are home");
        cluster.run("/services?format=xml").assertHas(2, "error: unknown format");
    }

    @Test
    void whoShowsTheServiceNodeAndMacOfAnIp() {
        assertEquals(new Output(0, """
                198.18.0.1 is announced by a.

                SERVICE    NODE   INTERFACE   MAC                 SINCE
                shop/web   a      eth0        02:00:00:00:00:0a   2h

                ping does not work for Service IPs. To test the path from a client, run `kubectl metallb test shop/web`.
                """), cluster.run("/who?address=198.18.0.1"));
        cluster.run("/who?address=198.18.0.9").assertHas(1, "No Service has 198.18.0.9: it is free in pool \"home\".");
        cluster.run("/why?address=192.0.2.2").assertHas(1, "it is an address of node b.");
    }

    @Test
    void whyExplainsThePlacementOnEachNode() {
        cluster.node("b", true, true, Map.of());
        cluster.node("d", true, false, Map.of());
        assertEquals(new Output(0, """
                shop/web is announced by a.

                Details
                  IPs: 198.18.0.1
                  Ports: 80/TCP
                  Pool: home
                  Node: a
                  Interfaces: eth0
                  MAC: 02:00:00:00:00:0a
                  Since: 2026-01-01T10:00:00Z
                  Home: a
                  externalTrafficPolicy: Cluster
                  Ready endpoints: on a, b, c

                Placement
                  Pool "home" is announced by L2Advertisement "all".
                  Eligible: a, b, c. Stays on home node a (metallb.io/Home) while that node is eligible; c is next.

                Other nodes
                  c: Eligible.
                  b: Eligible, but it is cordoned.
                  d: Not eligible: no live speaker.

                ping does not work for Service IPs. To test the path from a client, run `kubectl metallb test shop/web`.
                """), cluster.run("/why?address=198.18.0.1"));
    }

    @Test
    void placementUsesTheSubnetsAndTheRuleSetThatSpeakersReport() {
        cluster.report("a").networks = List.of(NetworkDigest.containing(IpAddress.parse("198.18.0.1"), 16));
        cluster.run("/why?service=shop/web").assertHas(0, "b: Eligible, but it has no interface in the IP's subnet");
        cluster.run("/move?service=shop/web&node=b").assertHas(1, "they prefer a");
        cluster.report("c").ruleSet = 1;
        cluster.run("/why?service=shop/web&format=json").assertHas(0, "\"eligibleNodes\":[");
        assertFalse(cluster.run("/why?service=shop/web").text().contains("home node"));
    }

    @Test
    void whyExplainsServicesThatAreNotManaged() {
        ServiceKey key = new ServiceKey("shop", "other");
        cluster.unmanaged.put(key, new UnmanagedService(key, "ClusterIP", ""));
        cluster.run("/why?service=shop/other").assertHas(1, "has type ClusterIP");
        cluster.unmanaged.put(key, new UnmanagedService(key, "LoadBalancer", "example.com/lb"));
        cluster.run("/why?service=shop/other")
                .assertHas(1, "has loadBalancerClass \"example.com/lb\"", "only Services with no loadBalancerClass");
        cluster.run("/why?service=web").assertHas(1, "default/web not found; did you mean shop/web?");
    }

    @Test
    void whatIfPredictsMovesAndOutages() {
        web.local("a", "c");
        cluster.service("lonely").on("a").local("a");
        assertEquals(new Output(1, """
                2 Services would move; 1 would have no eligible node.

                SERVICE       IP           IF DRAINED   IF DEAD
                shop/lonely   198.18.0.2   none         none
                shop/web      198.18.0.1   c            c
                """), cluster.run("/what-if?node=a"));
        cluster.run("/what-if?node=b").assertHas(0, "Nothing would move: b announces no IPs.");
    }

    @Test
    void aDrainedNodeKeepsWhatNoOtherNodeCanAnnounce() {
        cluster.speakers.keySet().retainAll(Set.of("a"));
        cluster.run("/what-if?node=a").assertHas(1, "shop/web 198.18.0.1 a none");
    }

    @Test
    void listsHaveNamesOnlyNoHeadersAndLabelSelectors() {
        cluster.service("mail").on("b").labels = Map.of("team", "ops");
        assertEquals(new Output(0, "service/mail\nservice/web\n"), cluster.run("/services?format=name"));
        assertEquals(new Output(0, "service/mail\n"), cluster.run("/services?format=name&selector=team%3Dops"));
        assertEquals(new Output(0, ""), cluster.run("/services?format=name&selector=team%3Ddev"));
        assertEquals(new Output(0, "ipaddresspool.metallb.io/home\n"), cluster.run("/pools?format=name"));
        assertEquals(3, cluster.run("/nodes?headers=false").text().lines().count());
        cluster.run("/services?selector=a+b").assertHas(2, "invalid label selector \"a b\"");
        cluster.run("/status?format=name").assertHas(2, "only for services, nodes, pools and peers");
    }

    @Test
    void moveListsEveryServiceOfTheIp() {
        cluster.run("/move?service=shop/web&node=b").assertHas(0, "shop/web 198.18.0.1 a b\n");
        TestService dns = cluster.service("dns").on("a");
        dns.addresses = web.addresses;
        dns.sharesIp = true;
        web.sharesIp = true;
        assertEquals(
                new Output(0, "shop/dns 198.18.0.1 a b\nshop/web 198.18.0.1 a b\n"),
                cluster.run("/move?service=shop/web&node=b&format=plan"));
        assertEquals(new Output(0, ""), cluster.run("/move?service=shop/web&node=a&format=plan"));
        cluster.speakers.remove("c");
        cluster.run("/move?service=shop/web&node=c").assertHas(1, "shop/web cannot move to c: no live speaker");
        cluster.node("b", true, true, Map.of());
        cluster.run("/move?service=shop/web&node=b")
                .assertHas(1, "other election rules take precedence, and they prefer a");
    }

    @Test
    void spreadMovesAsFewIpsAsPossible() {
        IntStream.range(0, 5).forEach(i -> cluster.service("s" + i).on("a"));
        List<String> targets = cluster.run("/spread?format=plan")
                .text()
                .lines()
                .map(line -> line.split(" ", -1)[3])
                .sorted()
                .toList();
        assertEquals(List.of("b", "b", "c", "c"), targets);
        assertEquals(new Output(0, ""), cluster.run("/spread?format=plan&namespace=other"));
    }

    @Test
    void textFromUsersCannotControlTheTerminal() {
        cluster.pending("bad", "UnknownPool", "no pool \"\u001b[2J\u009b\u202e\"");
        for (String format : List.of("", "wide", "json", "yaml")) {
            for (String command : List.of("/status?", "/services?", "/why?service=shop/bad&")) {
                String text = cluster.run(command + "format=" + format).text();
                assertTrue(text.chars().noneMatch(c -> c != '\n' && ControlCharacters.needsEscaping((char) c)), text);
            }
        }
        cluster.run("/status?colour=true").assertHas(1, "no pool \"\\u001b[2J");
    }
}
