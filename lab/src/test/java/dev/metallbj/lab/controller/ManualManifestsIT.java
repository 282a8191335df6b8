package dev.metallbj.lab.controller;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.controller.Controller;
import dev.metallbj.lab.manual.Example;
import dev.metallbj.lab.manual.ExampleRunner;
import dev.metallbj.lab.manual.Manual;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Applies every manifest of the manual. The API server and the webhook must accept it without a warning, and each
 * LoadBalancer Service without a class must get an IP: the one that the manual shows, if it shows one.
 */
@Tag("api")
class ManualManifestsIT {
    @AutoClose
    private final ControllerCluster cluster = ControllerCluster.startDedicated();

    private final ExampleRunner runner = new ExampleRunner(cluster.server());

    @TestFactory
    Stream<DynamicTest> everyManifestWorks() throws IOException {
        WebhookRegistration registration = new WebhookRegistration(cluster.server());
        Controller controller = cluster.startController("--webhook-mode=enabled", "--webhook-port=0");
        registration.create(controller.webhookPort());
        ControllerCluster.awaitLeading(controller);
        registration.awaitValidation();
        registration.awaitConversion();

        List<Example> examples = Manual.examples();
        assertTrue(examples.size() > 20, "only " + examples.size() + " examples found");
        return examples.stream().map(example -> dynamicTest(example.toString(), () -> check(example)));
    }

    private void check(Example example) {
        if (example.isIndependent()) {
            runner.clear();
        }
        runner.apply(example);
        for (JsonNode object : example.objects()) {
            if (object.at("/spec/type").asText().equals("LoadBalancer")
                    && !object.path("spec").has("loadBalancerClass")) {
                awaitIps(example, object.path("metadata"));
            }
        }
    }

    private void awaitIps(Example example, JsonNode metadata) {
        String namespace = metadata.path("namespace").asText("default");
        String name = metadata.path("name").asText();
        Matcher row = Pattern.compile("(?m)^ *" + Pattern.quote(name) + " +LoadBalancer +\\S+ +(\\S+)")
                .matcher(example.text());
        if (row.find()) {
            cluster.awaitIps(namespace, name, row.group(1).split(",", -1));
        } else {
            ControllerCluster.await(
                    name + " has an IP", () -> !cluster.ips(namespace, name).isEmpty());
        }
    }
}
