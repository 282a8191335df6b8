package dev.metallbj.lab.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.project.ProjectFiles;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the chart distinguishes this project's images from MetalLB's, and how it rejects the latter. */
@Tag("chart")
class ImagesIT {
    @TempDir
    static Path directory = Path.of("");

    private static Helm helm;

    @BeforeAll
    static void find() {
        helm = Helm.withoutCluster(directory);
    }

    /** MetalLB's default image values are treated as a request for the chart's own image. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            speaker: {image: {repository: quay.io/metallb/speaker, tag: v0.15.3}}                 | localhost/metallb-java:VERSION
            speaker: {image: {repository: quay.io/metallb/speaker, tag: main}}                    | localhost/metallb-java:VERSION
            speaker: {image: {repository: "quay.io/metallb/speaker:v0.13.7"}}                     | localhost/metallb-java:VERSION
            speaker: {image: {tag: v0.14.9}}                                                      | localhost/metallb-java:VERSION
            speaker: {image: {tag: "v0.15.2@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"}} | localhost/metallb-java:VERSION
            speaker: {image: {tag: 0.16.1-arm64}}                                                 | localhost/metallb-java:VERSION
            {image: {repository: r.example/a, tag: 7}, speaker: {image: {repository: quay.io/metallb/speaker, tag: v0.14.9}}} | r.example/a:7
            {image: {repository: r.example/a}, speaker: {image: {tag: v0.14.9}}}                  | r.example/a:v0.14.9
            """)
    void metalLbsDefaultImageSelectsTheChartsImage(String values, String image) {
        assertEquals(image.replace("VERSION", ProjectFiles.version()), speakerImage(values));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "metallb/speaker",
                "docker.io/metallb/speaker",
                "bitnami/metallb-speaker",
                "docker.io/bitnamilegacy/metallb-speaker",
                "registry.example:5000/mirror/metallb/speaker",
                "registry.example/mirror/quay.io/metallb/speaker@sha256:0123456789abcdef",
                "registry.example/packs/metallb/0.16.1/speaker",
                "registry.example/mirrored-metallb-speaker",
                "registry.example/mirror/metallb/speaker:v0.13.12",
                "registry.example/distribution/metallb-speaker-fips:2025.1",
                "registry.example/distribution/metallb-rhel9:v4.18"
            })
    void rejectsMirrorsOfMetalLbsImage(String repository) {
        String error = Charts.renderError(helm, directory, "speaker: {image: {repository: \"" + repository + "\"}}");
        assertTrue(error.contains("speaker.image.repository: " + repository), error);
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1.6.0", "v1.6.0@sha256:0123", "v0.41.2"})
    void rejectsADistributionsBuildOfMetalLb(String tag) {
        String image = "{repository: registry.example/distribution/metallb-controller, tag: '" + tag + "'}";
        String error = Charts.renderError(helm, directory, "controller: {image: " + image + "}");
        assertTrue(error.contains("metallb-controller   (and controller.image.tag: " + tag + ")"), error);
    }

    @Test
    void rejectsMetalLbsDigestInAnotherRepository() {
        String error = Charts.renderError(
                helm, directory, "{image: {repository: r.example/a}, speaker: {image: {tag: 'v0.15.2@sha256:0123'}}}");
        assertTrue(error.contains("speaker.image.tag is v0.15.2@sha256:0123, which is a tag of MetalLB"), error);
    }

    @Test
    void oneErrorListsEveryRejectedImage() {
        String error = Charts.renderError(helm, directory, """
                image: {repository: quay.io/metallb/speaker}
                controller: {image: {repository: registry.example/mirror/metallb/controller, tag: v0.14.9}}
                speaker: {image: {repository: bitnami/metallb-speaker, tag: 0.14.9}}
                """);
        assertTrue(error.contains("  image.repository: quay.io/metallb/speaker\n"), error);
        assertTrue(
                error.contains(
                        "  controller.image.repository: registry.example/mirror/metallb/controller   (and controller.image.tag: v0.14.9)\n"),
                error);
        assertTrue(
                error.contains(
                        "  speaker.image.repository: bitnami/metallb-speaker   (and speaker.image.tag: 0.14.9)\n"),
                error);
        assertTrue(error.contains("    repository: registry.example/you/metallb-java\n"), error);
    }

    /** Users may push this project's image under any name. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            speaker: {image: {repository: registry.example/you/metallb-java}}                   | registry.example/you/metallb-java:VERSION
            speaker: {image: {repository: registry.example/metallb/metallb-java/speaker}}       | registry.example/metallb/metallb-java/speaker:VERSION
            speaker: {image: {repository: registry.example/you/metallb}}                        | registry.example/you/metallb:VERSION
            speaker: {image: {repository: registry.example/you/metallb-speaker, tag: 0.1.0}}    | registry.example/you/metallb-speaker:0.1.0
            speaker: {image: {repository: registry.example/you/metallb-speaker, tag: a1b2c3d4}} | registry.example/you/metallb-speaker:a1b2c3d4
            image: {repository: registry.example/you/metallb-speaker, tag: v1.6.0}              | registry.example/you/metallb-speaker:v1.6.0
            image: {repository: registry.example/metallb/speaker}                               | registry.example/metallb/speaker:VERSION
            {controller: {image: {repository: r.example/metallb/controller}}, speaker: {image: {repository: r.example/metallb/controller}}} | r.example/metallb/controller:VERSION
            image: {repository: "registry.example/you/metallb-java@sha256:0123"}                | registry.example/you/metallb-java@sha256:0123
            """)
    void acceptsThisProjectsImageUnderAnyName(String values, String image) {
        assertEquals(image.replace("VERSION", ProjectFiles.version()), speakerImage(values));
    }

    private static String speakerImage(String values) {
        return Charts.render(helm, directory, values)
                .container("DaemonSet/metallb-speaker")
                .path("image")
                .asText();
    }
}
