package dev.metallbj.speaker.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.runtime.kubernetes.informer.Change;
import dev.metallbj.runtime.kubernetes.model.Container;
import dev.metallbj.runtime.kubernetes.model.Pod;
import dev.metallbj.runtime.kubernetes.model.PodSpec;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NativeSpeakerTrackerTest {
    private static final String METALLB = "quay.io/metallb/speaker:v0.15.2";
    private static final String NODE_NAME = "METALLB_NODE_NAME";

    private int changes;
    private final NativeSpeakerTracker tracker = new NativeSpeakerTracker("own", () -> changes++);

    @ParameterizedTest
    @CsvSource({"METALLB_HOST, true", "METALLB_BGP_TYPE, false", "METALLB_NAMESPACE, false"})
    void theVariablesIdentifyTheNativeBackend(String variable, boolean expected) {
        accept(Change.Kind.ADDED, "other", METALLB, NODE_NAME, variable);
        assertEquals(expected, tracker.anyRemains());
    }

    @Test
    void onlyTheFirstAndTheLastPodAreAChange() {
        accept(Change.Kind.ADDED, "first", METALLB, NODE_NAME);
        accept(Change.Kind.ADDED, "second", METALLB, NODE_NAME);
        accept(Change.Kind.DELETED, "first", METALLB, NODE_NAME);
        assertTrue(tracker.anyRemains());
        accept(Change.Kind.DELETED, "second", METALLB, NODE_NAME);
        assertFalse(tracker.anyRemains());
        assertEquals(2, changes);
    }

    @Test
    void theImageDecidesIfThisPodHasMetalLbsSpec() {
        accept(Change.Kind.ADDED, "older", "registry.example/metallb-java:0.4.0", NODE_NAME);
        accept(Change.Kind.ADDED, "own", "registry.example/metallb-java:0.5.0", NODE_NAME);
        assertFalse(tracker.anyRemains());
        accept(Change.Kind.ADDED, "remaining", METALLB, NODE_NAME);
        assertTrue(tracker.anyRemains());
    }

    private void accept(Change.Kind kind, String name, String image, String... variables) {
        List<Container.Variable> env = Stream.of(variables)
                .map(variable -> new Container.Variable(variable, ""))
                .toList();
        Pod pod = new Pod();
        pod.setMetadata(new ObjectMetaBuilder().withName(name).build());
        pod.setSpec(
                new PodSpec("node", List.of(new Container("speaker", image, List.of(), List.of(), env, List.of()))));
        tracker.accept(new Change<>(kind, "metallb-system/" + name, pod));
    }
}
