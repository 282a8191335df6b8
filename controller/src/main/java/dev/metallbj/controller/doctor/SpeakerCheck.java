package dev.metallbj.controller.doctor;

import dev.metallbj.controller.doctor.Examination.SpeakerSet;
import dev.metallbj.controller.overview.About;
import dev.metallbj.controller.overview.Level;
import dev.metallbj.controller.overview.Observed;
import dev.metallbj.controller.overview.Words;
import dev.metallbj.controller.overview.seen.SeenNode;
import dev.metallbj.controller.overview.seen.SeenSpeaker;
import dev.metallbj.controller.overview.seen.SeenState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Whether there is a speaker where there should be one, and it works and says so. */
final class SpeakerCheck {
    /** A new Pod may have to fetch its image. */
    private static final Duration START = Duration.ofMinutes(2);

    /** From its first decision a speaker reports within seconds. */
    private static final Duration REPORT = Duration.ofMinutes(1);

    private SpeakerCheck() {}

    static void look(Patient patient) {
        Observed seen = patient.seen();
        boolean isBlind = seen.speakers().isEmpty()
                && patient.more().missing().stream().anyMatch(one -> one.right().contains("pods"));
        if (isBlind) {
            return;
        }
        if (seen.speakers().isEmpty()) {
            if ((!seen.config().advertisements().isEmpty()
                            || !seen.bgp().advertisements().isEmpty())
                    && !seen.nodes().isEmpty()) {
                patient.has(
                        Level.ERROR,
                        "no-speakers",
                        About.CLUSTER,
                        "No speaker runs",
                        "There are advertisements, and no node has a Pod of a speaker, so nobody answers for any address",
                        patient.kubectl()
                                + " describe daemonset -l app.kubernetes.io/component=speaker says why none is made");
            }
            return;
        }
        for (SeenNode node : seen.nodes().values()) {
            Optional<String> processor =
                    patient.more().processors().missing(node.view().labels());
            if (processor.isPresent() && !seen.speakers().containsKey(node.name())) {
                withoutImage(patient, node.name(), processor.get());
            } else if (node.isReady()) {
                speaker(patient, node.name());
            }
        }
        patient.more().speakers().ifPresent(set -> missing(patient, set));
    }

    private static void withoutImage(Patient patient, String node, String processor) {
        patient.has(
                Level.WARNING,
                "no-image",
                About.node(node),
                "No image for the processor of node " + node,
                "No speaker runs there, so it announces no address: "
                        + patient.more().processors().cause(processor),
                patient.more().processors().remedy(processor));
    }

    private static void speaker(Patient patient, String node) {
        SeenSpeaker speaker = patient.seen().speakers().get(node);
        if (speaker == null) {
            return;
        }
        if (!speaker.isReady()) {
            if (patient.hasLasted(speaker.since(), START)) {
                patient.has(
                        Level.ERROR,
                        "speaker-not-ready",
                        About.node(node),
                        "The speaker of node " + node + " is not ready",
                        "Pod " + speaker.pod() + " has not been ready since " + speaker.since()
                                + (speaker.problem().isEmpty() ? "" : ": " + speaker.problem())
                                + ". Other nodes announce in its place",
                        patient.kubectl() + " describe pod " + speaker.pod() + "; " + patient.kubectl() + " logs "
                                + speaker.pod());
            }
            return;
        }
        SeenState state = patient.seen().states().get(node);
        if ((state == null || state.version().isEmpty()) && patient.hasLasted(speaker.since(), REPORT)) {
            patient.has(
                    Level.WARNING,
                    "no-report",
                    About.node(node),
                    "The speaker of node " + node + " does not report",
                    "Pod " + speaker.pod()
                            + (speaker.version().isEmpty() ? "" : " (version " + speaker.version() + ")")
                            + " is ready and has not written what is the case at its node: it is of another version, its role does not allow it, or it"
                            + " does not reach the API server",
                    "Bring release and roles up to date (helm upgrade); " + patient.kubectl() + " logs " + speaker.pod()
                            + " says what cannot be written");
        }
    }

    private static void missing(Patient patient, SpeakerSet set) {
        if (set.present() >= set.wanted()) {
            return;
        }
        List<String> without = patient.seen().nodes().values().stream()
                .filter(SeenNode::isReady)
                .filter(node -> !patient.seen().speakers().containsKey(node.name()))
                .filter(node -> patient.more()
                        .processors()
                        .missing(node.view().labels())
                        .isEmpty())
                .map(SeenNode::name)
                .toList();
        patient.has(
                Level.ERROR,
                "speaker-missing",
                new About("DaemonSet", set.name()),
                "Speakers are missing",
                "DaemonSet " + set.name() + " wants " + set.wanted() + " speakers and has " + set.present()
                        + (without.isEmpty() ? "" : "; nodes without one: " + Words.sorted(without)),
                patient.kubectl() + " describe daemonset " + set.name() + " says why none is made");
    }
}
