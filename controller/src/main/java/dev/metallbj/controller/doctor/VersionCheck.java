package dev.metallbj.controller.doctor;

import dev.metallbj.controller.overview.About;
import dev.metallbj.controller.overview.Level;
import dev.metallbj.controller.overview.Words;
import dev.metallbj.controller.overview.seen.SeenSpeaker;
import dev.metallbj.controller.overview.seen.SeenState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Whether all programs are of one version, but for an update that is under way. */
final class VersionCheck {
    /** An update replaces one speaker after the other: as long as any is this young, others may be next. */
    private static final Duration UPDATE = Duration.ofMinutes(10);

    private VersionCheck() {}

    static void look(Patient patient) {
        String own = patient.seen().installation().version();
        Map<String, List<String>> others = new TreeMap<>();
        for (SeenSpeaker speaker : patient.seen().speakers().values()) {
            if (!patient.hasLasted(speaker.since(), UPDATE)) {
                return;
            }
            SeenState state = patient.seen().states().get(speaker.node());
            String version = state == null ? "" : state.version();
            if (speaker.isReady() && !version.isEmpty() && !version.equals(own)) {
                others.computeIfAbsent(version, _ -> new ArrayList<>()).add(speaker.node());
            }
        }
        if (!others.isEmpty()) {
            List<String> named = new ArrayList<>();
            others.forEach((version, nodes) -> named.add(version + " on " + Words.sorted(nodes)));
            patient.has(
                    Level.WARNING,
                    "versions",
                    About.CLUSTER,
                    "Versions differ",
                    "The controller is " + own + "; speakers are " + String.join(", ", named)
                            + ". All elect by the rules of the oldest",
                    "Finish the update: " + patient.kubectl()
                            + " rollout status daemonset -l app.kubernetes.io/component=speaker; with updateStrategy OnDelete delete the old Pods");
        }
    }
}
