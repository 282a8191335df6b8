package dev.metallbj.lab.node;

import java.util.Map;
import java.util.Optional;

/**
 * The image and version label of a speaker Pod, from which other speakers infer the version of a MetalLB speaker
 * (behaviour 5, rule sets).
 *
 * @param image the container image with its tag
 * @param version the label {@code app.kubernetes.io/version}
 */
public record SpeakerImage(String image, Optional<String> version) {
    /** This project's image. */
    public static final SpeakerImage OURS = new SpeakerImage("metallb-java/speaker", Optional.empty());

    /** Returns MetalLB's image, with the version only in its tag. */
    public static SpeakerImage original(String version) {
        return new SpeakerImage("quay.io/metallb/speaker:v" + version, Optional.empty());
    }

    /** Returns a copy with the version label. */
    public SpeakerImage labelled(String label) {
        return new SpeakerImage(image, Optional.of(label));
    }

    Map<String, String> labels() {
        return version.map(label -> Map.of("app.kubernetes.io/version", label)).orElse(Map.of());
    }
}
