package dev.metallbj.lab.demo;

import dev.metallbj.lab.node.Node;
import dev.metallbj.lab.probe.AnswerReport.Doubled;
import dev.metallbj.lab.probe.Tenure;
import dev.metallbj.lab.program.LogLine;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Shows planned node maintenance, during which no datagram may be lost. */
final class OutOfService {
    /** Covers the delayed effects of a move. */
    private static final Duration SETTLE_TIME = Duration.ofMillis(1_500);

    private static final Duration STAND_IN_TIMEOUT = Duration.ofSeconds(10);

    private final Story story;
    private final Stage stage;
    private final User user;

    OutOfService(Story story, Stage stage, User user) {
        this.story = story;
        this.stage = stage;
        this.user = user;
    }

    /** Replaces the announcing node's speaker, as in a rolling update. */
    void replaceSpeaker() {
        Node home = user.home();
        user.bringHome(stage);
        story.step("Replace the speaker on " + home.name() + ", as in a rolling update; the node stays up", () -> {
            long begin = System.nanoTime();
            story.say("kubectl -n " + DnsServer.OPERATOR + " delete pod " + home.speakerPod());
            home.endSpeakerPod(DnsServer.OPERATOR);
            Check.equal("the speaker's exit code", 0, stage.speaker(home).stop());
            LogLine line = Check.await(
                            STAND_IN_TIMEOUT, "a standIn log entry from another speaker", this::standIn, Optional::isPresent)
                    .orElseThrow();
            story.say(line.text());
            Await.pause(SETTLE_TIME);
            stage.startSpeaker(home);
            stage.awaitMembers();
            String seen = checkNoLoss(begin);
            Check.equal(
                    "the list of nodes that responded to datagrams",
                    List.of(home.name()),
                    user.since(begin).datagrams().owners().stream()
                            .map(Tenure::owner)
                            .toList());
            return user.target().ip() + " stayed on " + home.name() + ", so connections are unaffected; " + seen;
        });
    }

    private Optional<LogLine> standIn() {
        return stage.lab().nodes().stream()
                .filter(node -> !node.equals(user.home()))
                .flatMap(node -> stage.speaker(node).log().stream())
                .filter(line -> line.event().equals("standIn"))
                .findFirst();
    }

    /** Drains the node like {@code kubectl drain}, which leaves DaemonSet Pods running, and then powers it off. */
    void drain() {
        Node home = user.home();
        story.step("Drain " + home.name() + ": the node is cordoned and its Pods move to other nodes", () -> {
            long begin = System.nanoTime();
            story.say("kubectl drain " + home.name() + " --ignore-daemonsets");
            home.setUnschedulable(true);
            stage.setEndpoints(
                    user.namespace(),
                    user.target().name(),
                    stage.lab().nodes().stream()
                            .filter(node -> !node.equals(home))
                            .toArray(Node[]::new));
            Node other = user.awaitAnswersFromOther(stage, home);
            return user.target().ip() + " moved to " + other.name() + "; " + checkNoLoss(begin);
        });
        story.step("Power off " + home.name(), () -> {
            long begin = System.nanoTime();
            home.host().unplug();
            String seen = checkNoLoss(begin);
            home.host().plugIn();
            return seen;
        });
    }

    /** Waits for delayed effects, checks that no datagram was lost, and returns a summary. */
    private String checkNoLoss(long begin) {
        Await.pause(SETTLE_TIME);
        User.Seen seen = user.since(begin);
        Check.equal("the number of lost datagrams", 0, seen.datagrams().lost());
        Doubled doubled = seen.questions().doubled();
        return "datagrams: " + seen.datagrams().sent() + " sent, "
                + seen.datagrams().lost() + " lost; ARP requests: "
                + seen.questions().sent() + " sent, " + seen.questions().unanswered() + " without a reply, "
                + doubled.count() + " with replies from two nodes"
                + (doubled.count() > 1 ? ", within " + Durations.millis(doubled.duration()) : "");
    }
}
