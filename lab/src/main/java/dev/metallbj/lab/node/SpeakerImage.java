package dev.metallbj.lab.node;

/**
 * The image of a speaker Pod. Other speakers infer the version of a MetalLB speaker from its tag (behaviour 5, rule
 * sets).
 */
public record SpeakerImage(String image) {
    /** This project's image. */
    public static final SpeakerImage OURS = new SpeakerImage("metallb-java/speaker");

    /** Returns MetalLB's image of a version such as {@code 0.14.9}. */
    public static SpeakerImage metalLb(String version) {
        return new SpeakerImage("quay.io/metallb/speaker:v" + version);
    }
}
