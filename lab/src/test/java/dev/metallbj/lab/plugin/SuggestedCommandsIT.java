package dev.metallbj.lab.plugin;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.controller.diagnosis.problem.SuggestedCommand;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.Http;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

/**
 * Runs every command that the status page can offer to copy: those of the diagnosis, those in its troubleshooting
 * sections, and the one that reconnects the page. {@code FaultsIT} also runs the commands that a real fault produces.
 */
@NeedsLab
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SuggestedCommandsIT {
    private static final String SYSTEM = "metallb-system";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Pattern WORKLOAD = Pattern.compile("(?m)^kind: (Deployment|DaemonSet|ServiceAccount)$");
    private static final Pattern CODE = Pattern.compile("(?s)```\\w*\\n(.*?)\\n *```|`([^`]+)`");

    private static final String OBJECTS = """
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata: {name: lan}
            spec: {addresses: [192.0.2.0/24]}
            ---
            apiVersion: metallb.io/v1beta1
            kind: L2Advertisement
            metadata: {name: lan}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: web, namespace: shop}
            spec: {type: LoadBalancer, ports: [{port: 80}]}
            ---
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: addresspools.metallb.io}
            spec:
              group: metallb.io
              scope: Namespaced
              names: {kind: AddressPool, plural: addresspools}
              versions:
              - {name: v1beta1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
            """;

    @AutoClose
    private Lab lab;

    private LabNode node;
    private Terminal terminal;

    @BeforeAll
    void start() throws IOException {
        lab = Lab.builder()
                .crds(ProjectFiles.get("crds/manifests"))
                .namespace(SYSTEM)
                .nodes(1)
                .start();
        node = lab.nodes().getFirst();
        node.label("rack", "r1");
        terminal = new Terminal(lab, "bash", "ip");
        lab.apiServer().manifests().createNamespace("shop");
        apply(OBJECTS);
        lab.endpoints().setReady("shop", "web", lab.nodes());
        ComponentProcess controller = lab.startController("--deployment=metallb-controller");
        lab.startSpeaker(node).awaitReady(TIMEOUT);
        controller.awaitReady(TIMEOUT);
        assertTrue(Await.until(
                TIMEOUT, () -> terminal.paste("kubectl metallb why shop/web").exit() == 0));
        apply("{apiVersion: metallb.io/v1beta1, kind: AddressPool, metadata: {name: old}}");
        installWorkloads();
    }

    private void apply(String yaml) {
        lab.apiServer().manifests().applyText(yaml, SYSTEM, Map.of());
    }

    /** Gives the commands' names and selectors the real objects to match. No process belongs to these objects. */
    private void installWorkloads() throws IOException {
        Stream.of(Files.readString(ProjectFiles.get("deploy/metallb.yaml")).split("(?m)^---$"))
                .filter(document -> WORKLOAD.matcher(document).find())
                .forEach(this::apply);
        PodTemplateSpec template = lab.kubernetes()
                .apps()
                .deployments()
                .inNamespace(SYSTEM)
                .withName("metallb-controller")
                .require()
                .getSpec()
                .getTemplate();
        template.getMetadata().setName("metallb-controller-1-1");
        template.getSpec().setNodeName(node.name());
        var pod = lab.kubernetes()
                .pods()
                .inNamespace(SYSTEM)
                .resource(new PodBuilder()
                        .withMetadata(template.getMetadata())
                        .withSpec(template.getSpec())
                        .build());
        pod.create();
        pod.editStatus(stored -> new PodBuilder(stored)
                .editStatus()
                .withPhase("Running")
                .endStatus()
                .build());
    }

    @TestFactory
    Stream<DynamicTest> everyCommandWorks() throws IOException {
        List<String> commands = new ArrayList<>(troubleshootingCommands());
        commands.addAll(reconnectCommands());
        for (SuggestedCommand command : SuggestedCommand.values()) {
            commands.addAll(Terminal.commandsIn(example(command)));
        }
        // The plugin needs a healthy cluster, and other commands need the objects that the last ones delete.
        return commands.stream()
                .distinct()
                .sorted(Comparator.comparing((String command) -> !command.startsWith("kubectl metallb "))
                        .thenComparing(command -> command.contains(" delete ")))
                .map(command -> DynamicTest.dynamicTest(command, () -> {
                    Plugin.Result result = terminal.paste(command);
                    if (command.startsWith("kubectl metallb ")) {
                        result.expect(0);
                    }
                }));
    }

    /** Has no default case, so that a new command needs an example. */
    private String example(SuggestedCommand command) {
        return switch (command) {
            case LIST_NODE_LABELS,
                    LIST_ALL_PODS,
                    LIST_ENDPOINT_SLICES,
                    APPLY_MIGRATION_ROLES,
                    PLUGIN_SERVICES,
                    PLUGIN_POOLS,
                    PLUGIN_SPREAD -> command.format();
            case CONTROLLER_LOGS,
                    DESCRIBE_SPEAKER_DAEMON_SETS,
                    LIST_SPEAKER_PODS,
                    LIST_DEPLOYMENTS,
                    LIST_POOLS,
                    LIST_SERVICE_STATUSES,
                    LIST_BGP_OBJECTS,
                    LIST_BGP_SESSIONS,
                    ALLOW_PRIVILEGED_PODS,
                    RESTART_SPEAKERS -> command.format(SYSTEM);
            case POD_LOGS, PREVIOUS_POD_LOGS, DESCRIBE_POD -> command.format(SYSTEM, node.speakerPod());
            case DESCRIBE_DAEMON_SET -> command.format(SYSTEM, "metallb-speaker");
            case CREATE_ADVERTISEMENT -> command.format(SYSTEM, "\"generateName\":\"lan-\"", "\"lan\"");
            case SET_INTERFACE -> command.format(SYSTEM, "lan", "\"eth0\"");
            case EDIT_SERVICE -> command.format("shop", "web");
            case DELETE_ADDRESS_POOL -> command.format(SYSTEM, "old");
            case DESCRIBE_NODE, CORDON -> command.format(node.name());
            case REMOVE_NODE_LABEL -> command.format(node.name(), "rack");
            case PLUGIN_WHY, PLUGIN_TEST -> command.format("shop/web");
        };
    }

    /** Selects the code blocks and the inline commands as {@code help.js} does, and replaces the placeholders. */
    private static List<String> troubleshootingCommands() throws IOException {
        Pattern inlineCommand = Pattern.compile(findInScript("help.js", "const COMMAND = /(.+)/;"));
        String page = Files.readString(ProjectFiles.get("docs/troubleshooting/problems.md"));
        List<String> commands = CODE.matcher(page.substring(page.indexOf("\n### ")))
                .results()
                .flatMap(code -> code.group(1) != null
                        ? Stream.of(code.group(1).strip())
                        : Stream.of(code.group(2).replaceAll("\\s*\n\\s*", " ")).filter(inlineCommand.asPredicate()))
                .map(command -> command.replace("NAMESPACE", "shop")
                        .replace("NAME", "web")
                        .replace("INTERFACE", "eth0"))
                .toList();
        assertFalse(commands.isEmpty());
        return commands;
    }

    /** Returns the command from the controller, and the one that the page shows before its first response. */
    private List<String> reconnectCommands() throws IOException {
        String url = "http://127.0.0.1:" + ComponentProcess.STATUS_PAGE_PORT + "/overview";
        String overview =
                Http.get(lab.segment().namespace(), url, TIMEOUT, Map.of()).body();
        return List.of(
                new ObjectMapper().readTree(overview).required("reopen").asText(),
                findInScript("model.js", "command: \"(.+)\""));
    }

    private static String findInScript(String script, String pattern) throws IOException {
        String text = Files.readString(ProjectFiles.get(CopyButtonsTest.SCRIPTS + script));
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
