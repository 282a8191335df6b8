package dev.metallbj.controller.doctor;

import dev.metallbj.controller.overview.About;
import dev.metallbj.controller.overview.Finding;
import dev.metallbj.controller.overview.Level;
import dev.metallbj.controller.overview.Observed;
import dev.metallbj.controller.overview.seen.SeenNode;
import dev.metallbj.controller.overview.seen.SeenSpeaker;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A cluster under examination: what is seen of it, and what was found so far. */
final class Patient {

    private final Observed seen;
    private final Examination more;
    private final List<Finding> findings = new ArrayList<>();

    Patient(Observed seen, Examination more) {
        this.seen = seen;
        this.more = more;
    }

    Observed seen() {
        return seen;
    }

    Examination more() {
        return more;
    }

    /**
     * Adds a finding.
     *
     * @param check one word for the kind of fault, the first part of the finding's id
     */
    void has(Level level, String check, About about, String title, String text, String remedy) {
        String id = about.name().isEmpty() ? check : check + "/" + about.name();
        findings.add(new Finding(id, level, about, title, text, remedy));
    }

    List<Finding> findings() {
        return findings;
    }

    /** The speaker of a node, if it works. */
    Optional<SeenSpeaker> speaker(String node) {
        return Optional.ofNullable(seen.speakers().get(node)).filter(SeenSpeaker::isReady);
    }

    boolean isUp(String node) {
        SeenNode known = seen.nodes().get(node);
        return known != null && known.isReady();
    }

    boolean hasLasted(Instant since, Duration atLeast) {
        return !since.plus(atLeast).isAfter(seen.time());
    }

    /** For a command: {@code kubectl -n metallb-system}. */
    String kubectl() {
        return "kubectl -n " + seen.installation().namespace();
    }
}
