package dev.metallbj.controller.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.runtime.kubernetes.informer.Change;
import dev.metallbj.runtime.kubernetes.model.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UnsupportedNodeReporterTest {

    private final List<String> reported = new ArrayList<>();
    private final List<String> messages = new ArrayList<>();
    private final UnsupportedNodeReporter nodes = of(List.of("amd64", "arm64"));

    @Test
    void reportsAnUnsupportedArchitectureOnce() {
        nodes.begun();
        seen("a", "amd64");
        seen("r", "riscv64");
        seen("r", "riscv64");
        assertEquals(List.of("r"), reported);
        String message = messages.getFirst();
        for (String part : List.of("riscv64", "amd64, arm64", "make image", "image.repository")) {
            assertTrue(message.contains(part), message);
        }
    }

    @Test
    void reportsAgainWhenTheArchitectureChanges() {
        nodes.begun();
        seen("r", "riscv64");
        seen("r", "s390x");
        seen("r", "arm64");
        seen("r", "riscv64");
        assertEquals(List.of("r", "r", "r"), reported);
    }

    @Test
    void reportsARecreatedNodeAgain() {
        nodes.begun();
        seen("r", "riscv64");
        nodes.nodeChanged(new Change<>(Change.Kind.DELETED, "r", node(Map.of())));
        seen("r", "riscv64");
        assertEquals(List.of("r", "r"), reported);
    }

    @Test
    void onlyTheLeaderEmitsEvents() {
        seen("r", "riscv64");
        assertEquals(List.of(), reported);
        nodes.begun();
        assertEquals(List.of("r"), reported);
        nodes.ended();
        seen("s", "s390x");
        assertEquals(List.of("r"), reported);
        nodes.begun();
        assertEquals(List.of("r", "s"), reported);
    }

    @Test
    void ignoresNonLinuxNodesAndUnknownImages() {
        nodes.begun();
        changed("windows", Map.of("kubernetes.io/os", "windows", "kubernetes.io/arch", "arm"));
        changed("bare", Map.of());
        UnsupportedNodeReporter anyImage = of(List.of());
        anyImage.begun();
        anyImage.nodeChanged(new Change<>(
                Change.Kind.ADDED, "r", node(Map.of("kubernetes.io/os", "linux", "kubernetes.io/arch", "riscv64"))));
        assertEquals(List.of(), reported);
    }

    @Test
    void reportsAMissingArchitectureLabel() {
        nodes.begun();
        changed("bare", Map.of("kubernetes.io/os", "linux"));
        assertTrue(messages.getFirst().contains("has no label kubernetes.io/arch"), messages.toString());
    }

    private UnsupportedNodeReporter of(List<String> architectures) {
        return new UnsupportedNodeReporter(architectures, (node, message) -> {
            reported.add(node);
            messages.add(message);
        });
    }

    private void seen(String name, String architecture) {
        changed(name, Map.of("kubernetes.io/os", "linux", "kubernetes.io/arch", architecture));
    }

    private void changed(String name, Map<String, String> labels) {
        nodes.nodeChanged(new Change<>(Change.Kind.UPDATED, name, node(labels)));
    }

    private static Node node(Map<String, String> labels) {
        Node node = new Node();
        node.getMetadata().setLabels(labels);
        return node;
    }
}
