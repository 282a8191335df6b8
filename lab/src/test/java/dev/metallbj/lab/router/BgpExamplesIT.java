package dev.metallbj.lab.router;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.manual.Example;
import dev.metallbj.lab.manual.ExampleRunner;
import dev.metallbj.lab.manual.Manual;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.node.LabNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Connects each BGPPeer of the BGP guide and its examples to an FRR with the manual's configuration. Only the router's
 * address and AS number are replaced, as the manual instructs.
 */
@NeedsLab
@Tag("router")
@Tag("slow")
class BgpExamplesIT {
    private static final Pattern FRR_LINES = Pattern.compile("```frr\\n([^`]*)");

    @AutoClose
    private final BgpLab bgp = new BgpLab(Lab.withSharedApiServer().nodes(3).withoutGossip());

    private final ExampleRunner runner = new ExampleRunner(bgp.lab.apiServer());
    private final List<Frr> routers = new ArrayList<>();

    @TestFactory
    Stream<DynamicTest> everySessionComesUp() throws IOException {
        bgp.startComponents();
        List<Example> examples = Manual.examples().stream()
                .filter(example -> example.page().startsWith("docs/guides/bgp"))
                .toList();
        assertTrue(examples.size() >= 10, examples::toString);
        return examples.stream().map(example -> dynamicTest(example.toString(), () -> check(example)));
    }

    private void check(Example example) {
        runner.clear();
        routers.forEach(Frr::kill);
        bgp.await(List.of(), () -> bgp.statuses("BGPSessionState", "bgpStatus"));
        runner.runCommands(example, "kubectl label nodes ");
        Matcher block = FRR_LINES.matcher(example.text());
        String addedLines = block.find() ? block.group(1) : "";
        List<JsonNode> objects =
                example.objects().stream().<JsonNode>map(JsonNode::deepCopy).toList();
        List<Frr> peers = objects.stream()
                .filter(object -> object.path("kind").asText().equals("BGPPeer"))
                .map(peer -> startRouter(peer.withObject("/spec"), addedLines))
                .toList();
        runner.apply(new Example(example.page(), true, example.text(), objects));

        for (Frr router : peers) {
            bgp.awaitText(
                    "\"state\":\"Established\"",
                    () -> router.show("bgp summary").toString());
        }
        bgp.await(Set.of("Established"), () -> Set.copyOf(bgp.statuses("BGPSessionState", "bgpStatus")));
        if (example.text().contains("bfdProfile:")) {
            bgp.await(Set.of("Up"), () -> Set.copyOf(bgp.statuses("BGPSessionState", "bfdStatus")));
        }
    }

    /** Starts the router of a BGPPeer. If it is in the nodes' subnet, its address replaces the one in the spec. */
    private Frr startRouter(ObjectNode spec, String addedLines) {
        Host host = bgp.host("frr" + routers.size());
        String address = spec.path("peerAddress").asText();
        if (spec.has("interface")) {
            linkToEachNode(host, spec.path("interface").asText());
        } else if (spec.has("ebgpMultiHop")) {
            host.namespace().ip("addr", "add", address, "dev", "lo");
            bgp.lab
                    .node("node-a")
                    .host()
                    .namespace()
                    .ip("route", "add", address, "via", host.addresses().v4());
        } else {
            spec.put(
                    "peerAddress",
                    address.contains(":")
                            ? host.addresses().v6()
                            : host.addresses().v4());
        }
        Frr router = new Frr(bgp.lab, host);
        routers.add(router);
        router.start(text -> text.replace("64513", spec.path("peerASN").asText("64513")) + addedLines);
        return router;
    }

    private void linkToEachNode(Host router, String nodeInterface) {
        for (LabNode node : bgp.lab.nodes()) {
            String port = "swp" + (bgp.lab.nodes().indexOf(node) + 1);
            router.namespace()
                    .ipBatch(List.of(
                            "link add " + port + " type veth peer name " + nodeInterface + " netns "
                                    + node.host().namespace().name(),
                            "link set " + port + " up"));
            node.host().namespace().ip("link", "set", nodeInterface, "up");
        }
    }
}
