package dev.metallbj.controller.bootstrap.conflict;

import static java.util.Objects.requireNonNullElse;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.controller.bootstrap.conflict.ControllerPods.ContainerPhase;
import dev.metallbj.runtime.kubernetes.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ControllerMatcherTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final ControllerMatcher CHECK = new ControllerMatcher("", Set.of("registry.example/own:1"));

    static List<Pod> pods() throws IOException {
        try (InputStream file = ControllerMatcherTest.class.getResourceAsStream("pods.yaml")) {
            String text = new String(file.readAllBytes(), StandardCharsets.UTF_8);
            return Arrays.stream(text.split("(?m)^---$"))
                    .map(ControllerMatcherTest::pod)
                    .toList();
        }
    }

    private static Pod pod(String yaml) {
        return YAML.unmarshal("---\n" + yaml, Pod.class);
    }

    @ParameterizedTest
    @MethodSource("pods")
    void distinguishesMetalLbFromReplicasAndUnrelatedPods(Pod pod) {
        Map<String, String> labels = requireNonNullElse(pod.getMetadata().getLabels(), Map.of());
        String found = CHECK.conflictingContainer(labels, pod.getSpec().containers())
                .map(container -> ControllerMatcher.version(labels, container))
                .orElse("none");
        Map<String, String> expected = requireNonNullElse(pod.getMetadata().getAnnotations(), Map.of());
        assertEquals(
                expected.getOrDefault("conflict", "none"),
                found,
                pod.getMetadata().getName());
    }

    @Test
    void conflictsOnlyWithTheSameLoadBalancerClass() throws IOException {
        ControllerMatcher classy = new ControllerMatcher("example.com/other", Set.of());
        List<String> conflicts = pods().stream()
                .filter(pod -> classy.conflictingContainer(
                                requireNonNullElse(pod.getMetadata().getLabels(), Map.of()),
                                pod.getSpec().containers())
                        .isPresent())
                .map(pod -> pod.getMetadata().getName())
                .toList();
        assertEquals(List.of("with-another-class", "with-another-class-as-two-arguments"), conflicts);
    }

    @ParameterizedTest
    @CsvSource({
        "Pending, '', false, PENDING",
        "Pending, waiting, false, PENDING",
        "Pending, running, false, RUNNING",
        "Pending, waiting, true, TERMINATED",
        "Running, running, false, RUNNING",
        "Running, waiting, false, RUNNING",
        "Running, terminated, false, RUNNING",
        "Running, running, true, RUNNING",
        "Running, terminated, true, TERMINATED",
        "Succeeded, terminated, false, TERMINATED",
        "Failed, terminated, false, TERMINATED",
        "Unknown, '', false, RUNNING",
    })
    void podConflictsUntilItsContainerHasTerminatedPermanently(
            String phase, String state, boolean deleted, ContainerPhase expected) {
        Pod pod = pod("""
                metadata: {name: one%s}
                spec: {containers: [{name: proxy}, {name: controller}]}
                status:
                  phase: %s
                  containerStatuses: [{name: proxy, state: {terminated: {}}}%s]
                """.formatted(
                        deleted ? ", deletionTimestamp: \"2026-01-01T00:00:00Z\"" : "",
                        phase,
                        state.isEmpty() ? "" : ", {name: controller, state: {" + state + ": {}}}"));
        assertEquals(
                expected, ControllerPods.phaseOf(pod, pod.getSpec().containers().getLast()));
    }

    @Test
    void findsTheDeploymentThroughTheReplicaSet() {
        String owned =
                "metadata: {name: one, labels: {pod-template-hash: 5d7f9}, ownerReferences: [{kind: %s, name: %s}]}";
        assertEquals(
                "lb-controller", ControllerPods.deployment(pod(owned.formatted("ReplicaSet", "lb-controller-5d7f9"))));
        assertEquals("", ControllerPods.deployment(pod(owned.formatted("ReplicaSet", "by-hand"))));
        assertEquals("", ControllerPods.deployment(pod(owned.formatted("Job", "lb-5d7f9"))));
        assertEquals("", ControllerPods.deployment(pod("metadata: {name: one}")));
    }
}
