package dev.metallbj.controller.answer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.answer.Answer.Exit;
import dev.metallbj.controller.overview.About;
import dev.metallbj.controller.overview.Finding;
import dev.metallbj.controller.overview.Level;
import dev.metallbj.controller.overview.MadeUpCluster;
import dev.metallbj.election.Endpoints;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AnswersTest {
    private final MadeUpCluster cluster = new MadeUpCluster();

    private Answers answers(Finding... findings) {
        return new Answers(cluster.seen(), List.of(findings));
    }

    private static void is(Exit exit, String text, Answer answer) {
        assertEquals(text, Block.print(answer.text(), false));
        assertEquals(exit, answer.exit());
    }

    private ServiceKey web() {
        ServiceKey web = cluster.service("web", "192.0.2.1", "a");
        cluster.announce(web, "a");
        return web;
    }

    @Test
    void statusOfASoundCluster() {
        web();
        cluster.now = cluster.now.plusSeconds(60);
        is(Exit.WELL, """
                The only address is answered.

                NODE   STATE       ADDRESSES   INTERFACES   SPEAKER   NOTE
                a      announces   1           eth0         1.0.0     -
                b      ready       0           eth0         1.0.0     -
                c      ready       0           eth0         1.0.0     -

                POOL   IPV4 USED   FREE   IPV6 USED   FREE   ADDRESSES               NOTE
                home   1           255    -           -      192.0.2.0-192.0.2.255   -
                """, answers().status());
    }

    @Test
    void theWorstComesFirst() {
        web();
        cluster.waiting("mail", "no available IPs. Add addresses to a pool, or release an assigned IP.", "Exhausted");
        cluster.waiting("news", "no available IPs. Add addresses to a pool, or release an assigned IP.", "Exhausted");
        Finding finding = new Finding(
                "rp_filter/b",
                Level.WARNING,
                About.node("b"),
                "Answers are dropped",
                "rp_filter is 1.",
                "Set it to 2.");
        Answer status = answers(finding).status();
        assertEquals(Exit.WRONG, status.exit());
        assertTrue(Block.print(status.text(), false).startsWith("""
                2 Services wait for an address.
                shop/mail, shop/news: no available IPs.
                  Add addresses to a pool, or release an assigned IP.
                Answers are dropped, Node b: rp_filter is 1.
                  Set it to 2.
                """), () -> Block.print(status.text(), false));
    }

    @Test
    void whoHasAnAddress() {
        web();
        cluster.now = cluster.now.plusSeconds(7_300);
        is(Exit.WELL, """
                a answers for 192.0.2.1.

                SERVICE    NODE   INTERFACE   MAC                 SINCE
                shop/web   a      eth0        02:00:00:00:00:0a   2h
                """, answers().who(IpAddress.parse("192.0.2.1")));
        is(
                Exit.WRONG,
                "192.0.2.9 is free: it is in the pool home, and no Service has it.\n",
                answers().who(IpAddress.parse("192.0.2.9")));
    }

    @Test
    void whyAServiceIsWhereItIs() throws WrongQuestion {
        ServiceKey web = web();
        cluster.node("b", true, true, Map.of());
        cluster.speaker("c", false);
        is(Exit.WELL, """
                shop/web is answered by a.

                  Addresses: 192.0.2.1
                  Pool: home
                  Node: a
                  Interfaces: eth0
                  Since: 2026-01-01T10:00:00Z
                  Home: a
                  externalTrafficPolicy: Cluster

                Why there
                  Its address is in the pool home, which the L2Advertisement all announces.
                  2 nodes of 3 can announce it.
                  It is at home on a (annotation metallb.io/home), and moves only when that node goes.

                Why not elsewhere
                  b: It is cordoned, so it comes last.
                  c: It cannot: no live speaker.
                """, answers().why(web));
    }

    @Test
    void whyNobodyAnswers() throws WrongQuestion {
        ServiceKey web = cluster.service("web", "192.0.2.1", "a");
        cluster.endpoints.put(web, Endpoints.NONE);
        assertTrue(Block.print(answers().why(web).text(), false).startsWith("""
                Nobody answers for shop/web.
                It has no endpoint that can serve, so nobody answers for it.
                  Start Pods that its selector matches, or make them ready:\
                """));
    }

    @Test
    void whatWouldMove() throws WrongQuestion {
        ServiceKey web = web();
        cluster.local(web, "a", "c");
        ServiceKey lonely = cluster.service("lonely", "192.0.2.2", "a");
        cluster.announce(lonely, "a");
        cluster.local(lonely, "a");
        is(Exit.WRONG, """
                2 Services would move, and nobody would answer for some.

                SERVICE       ADDRESSES   IF DRAINED   IF DEAD
                shop/lonely   192.0.2.2   nobody       nobody
                shop/web      192.0.2.1   c            c
                """, answers().whatIf("a"));
        is(
                Exit.WELL,
                "Nothing would move: b answers for no address.\n",
                answers().whatIf("b"));
    }

    @Test
    void aDrainedNodeKeepsWhatNoOtherCanHave() throws WrongQuestion {
        web();
        cluster.speaker("b", false);
        cluster.speaker("c", false);
        WhatIf whatIf = (WhatIf) answers().whatIf("a").data();
        assertEquals("a", whatIf.moves().getFirst().drained());
        assertEquals("", whatIf.moves().getFirst().dead());
    }

    @Test
    void theLastMoves() {
        ServiceKey web = web();
        cluster.moved(web, "b", "a", "failover", 312);
        is(Exit.WELL, """
                TIME                   SERVICE    ADDRESSES   FROM   TO   CAUSE      UNANSWERED
                2026-01-01T10:00:00Z   shop/web   192.0.2.1   b      a    failover   312ms
                """, answers().history());
    }

    @Test
    void moveGivesTheCommandOrSaysWhyNot() throws WrongQuestion {
        ServiceKey web = web();
        is(
                Exit.WELL,
                "annotate service web -n shop --overwrite metallb.io/home=b\n",
                answers().move(web, "b"));
        cluster.speaker("c", false);
        is(Exit.WRONG, "shop/web cannot move to c: no live speaker\n", answers().move(web, "c"));
        cluster.node("b", true, true, Map.of());
        is(
                Exit.WRONG,
                "shop/web cannot move to b: other rules come first, and they prefer a\n",
                answers().move(web, "b"));
    }

    @Test
    void aWrongQuestionSaysWhatWouldBeRight() {
        web();
        assertEquals(
                "there is no Service default/web of type LoadBalancer that this installation serves; do you mean shop/web?",
                assertThrows(WrongQuestion.class, () -> answers().why(new ServiceKey("default", "web")))
                        .line());
        assertEquals(
                "there is no node d; the nodes are a, b, c",
                assertThrows(WrongQuestion.class, () -> answers().whatIf("d")).line());
    }

    @Test
    void whatOthersWroteCannotDriveTheTerminal() {
        cluster.waiting("web", "no pool \"\u001b[2J\"", "UnknownPool");
        String text = Block.print(answers().status().text(), true);
        assertTrue(text.contains("no pool \"\\u001b[2J\""), text);
    }
}
