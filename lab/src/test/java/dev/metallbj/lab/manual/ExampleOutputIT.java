package dev.metallbj.lab.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Runs the examples that show which nodes announce the Service {@code web}, and compares the output with the manual. */
@NeedsLab
@Tag("slow")
class ExampleOutputIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(45);
    private static final List<String> GUIDES = List.of("docs/guides/layer2.md", "docs/guides/bgp-examples.md");
    private static final Pattern STATUS_OUTPUT =
            Pattern.compile("(?m)^\\$ (kubectl get service(?:l2|bgp)statuses .*)\\n([^`]*)");

    @AutoClose
    private final Lab lab = Lab.withSharedApiServer()
            .nodes(3)
            .withoutDataPath()
            .crds(ProjectFiles.get("crds/manifests"))
            .start();

    private final ExampleRunner runner = new ExampleRunner(lab.apiServer());

    @TestFactory
    Stream<DynamicTest> theOutputIsAsShown() throws IOException {
        for (LabNode node : lab.nodes()) {
            // A veth takes the VLAN interface's name, because not every kernel has 802.1Q.
            node.host()
                    .namespace()
                    .ipBatch(List.of(
                            "link add eth0.20 type veth peer name veth20",
                            "link set veth20 up",
                            "link set eth0.20 up"));
        }
        lab.startController();
        lab.nodes().stream()
                .map(node -> lab.startSpeaker(node))
                .toList()
                .forEach(speaker -> speaker.awaitReady(TIMEOUT.multipliedBy(2)));

        List<Example> examples = Manual.examples().stream()
                .filter(example -> GUIDES.contains(example.page())
                        && STATUS_OUTPUT.matcher(example.text()).find())
                .toList();
        assertTrue(examples.size() >= 5, examples::toString);
        return examples.stream().map(example -> dynamicTest(example.toString(), () -> check(example)));
    }

    private void check(Example example) {
        runner.clear();
        assertOutput("kubectl get servicel2statuses,servicebgpstatuses -A -o name", "");
        runner.runCommands(example, "kubectl label nodes ");
        runner.apply(example);
        runner.run("kubectl create service loadbalancer web --tcp=80");
        runner.runCommands(example, "kubectl annotate service web ");
        lab.endpoints().setReady("default", "web", lab.nodes());
        for (MatchResult shown : STATUS_OUTPUT.matcher(example.text()).results().toList()) {
            assertOutput(shown.group(1), shown.group(2));
        }
    }

    private void assertOutput(String command, String expected) {
        // --sort-by fails between the creation of the first object and the write of its status.
        String poll = command + " || echo failed";
        if (!Await.every(Duration.ofMillis(500), TIMEOUT, () -> runner.run(poll).equals(expected))) {
            assertEquals(expected, runner.run(command), command);
        }
    }
}
