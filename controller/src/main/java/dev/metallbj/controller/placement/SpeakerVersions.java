package dev.metallbj.controller.placement;

/** Recognizes the speaker versions that need the {@code metallb.io/home} annotation. Pure. */
final class SpeakerVersions {
    private SpeakerVersions() {}

    /** Returns whether this version reads the home node only from the annotation. MetalLB reads no home node at all. */
    static boolean needsAnnotation(String version) {
        return version.startsWith("0.1.") || version.startsWith("v0.1.");
    }
}
