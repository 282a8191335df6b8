package dev.metallbj.lab.demo;

import dev.metallbj.lab.node.Node;
import dev.metallbj.lab.probe.AnswerReport.Doubled;
import dev.metallbj.lab.probe.Tenure;
import dev.metallbj.lab.program.LogLine;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A node is taken out of service on purpose: no datagram may be lost for that. */
final class OutOfService {
    /** For whatever a move still causes afterwards. */
    private static final Duration AFTERWARDS = Duration.ofMillis(1_500);

    private static final Duration STAND_IN = Duration.ofSeconds(10);

    private final Story story;
    private final Stage stage;
    private final User user;

    OutOfService(Story story, Stage stage, User user) {
        this.story = story;
        this.stage = stage;
        this.user = user;
    }

    /** The speaker of the announcing node is replaced, as at an update. */
    void replaceSpeaker() {
        Node home = user.home();
        user.bringHome(stage);
        story.step("Replace the speaker on " + home.name() + ", as in a rolling update; the node stays up", () -> {
            long begin = System.nanoTime();
            story.say("kubectl -n " + DnsServer.OPERATOR + " delete pod " + home.speakerPod());
            home.endSpeakerPod(DnsServer.OPERATOR);
            Check.equal("the speaker's exit code", 0, stage.speaker(home).stop());
            LogLine line = Check.await(
                            STAND_IN, "a standIn log entry from another speaker", this::standIn, Optional::isPresent)
                    .orElseThrow();
            story.say(line.text());
            Await.pause(AFTERWARDS);
            stage.startSpeaker(home);
            stage.awaitMembers();
            String seen = nothingLost(begin);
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

    /** What {@code kubectl drain} does, with a speaker that goes on, as Pods of a DaemonSet do; then the node is switched off. */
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
            return user.target().ip() + " moved to " + other.name() + "; " + nothingLost(begin);
        });
        story.step("Power off " + home.name(), () -> {
            long begin = System.nanoTime();
            home.host().unplug();
            String seen = nothingLost(begin);
            home.host().plugIn();
            return seen;
        });
    }

    /** Waits for what may come, and checks what the client saw. */
    private String nothingLost(long begin) {
        Await.pause(AFTERWARDS);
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
