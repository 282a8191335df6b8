package dev.metallbj.lab.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the plugin's command line without kubectl: a valid command exits with 1, and an invalid one with 2. */
@EnabledOnOs(OS.LINUX)
class PluginCommandLineTest {
    @AutoClose
    private Plugin plugin;

    @BeforeEach
    void install() throws IOException {
        plugin = Plugin.withoutKubectl();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "status",
                "status -o json",
                "doctor --output json",
                "history --output=json",
                "why web",
                "why shop/web",
                "why web -n shop",
                "--namespace=shop why web",
                "who 192.0.2.1",
                "who 2001:DB8::1",
                "what-if node-a.example.com",
                "move shop/web node-a",
                "move web node-a --namespace shop",
                "spread",
                "ui --port 7481",
                "status --installation lb --context c --kubeconfig k --cluster c --user u --as a"
            })
    void acceptsReleasedCommandLines(String arguments) {
        plugin.run(arguments).expectError(1, "kubectl is not on the PATH");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "status -ojson",
                "status -o=yaml",
                "services -Ao wide --pool=home --node node-a",
                "services -nshop",
                "services -n=shop",
                "why svc/web -n shop",
                "why shop/web -n shop",
                "why 2001:db8::1",
                "svc -lapp=web -o name",
                "peers --no-headers",
                "node",
                "test svc/web -n shop -o json",
                "test 2001:db8::1",
                "report --file=report.tar.gz",
                "move web node-a --dry-run",
                "spread --dry-run=server -A",
                "pools -v6 --request-timeout 5s --as u --as-group g --token t --insecure-skip-tls-verify"
            })
    void acceptsKubectlConventions(String arguments) {
        plugin.run(arguments).expectError(1, "kubectl is not on the PATH");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            whoo                         | unknown command "whoo"; did you mean "who"?
            stauts                       | did you mean "status"?
            wh                           | did you mean "why" or "who" or "what-if"?
            test                         | test takes SERVICE, but got 0
            report -o json               | report does not take --output
            nodes -l a=b                 | nodes does not take --selector
            status -x                    | unknown flag: -x
            status --colour              | unknown flag: --colour
            why web -n                   | flag needs a value: --namespace
            status -n shop               | status does not take --namespace
            status --port 7481           | status does not take --port
            pools --pool home            | pools does not take --pool
            why web -A                   | why does not take --all-namespaces
            doctor --dry-run             | doctor does not take --dry-run
            ui -o json                   | ui does not take --output
            why web -o wide              | unsupported output format "wide": why supports json, yaml
            spread -A -n shop            | cannot be used together
            spread --dry-run=maybe       | invalid value "maybe" for --dry-run
            spread shop                  | spread takes no arguments, but got 1
            why web api                  | why takes SERVICE, but got 2
            move web                     | move takes SERVICE NODE, but got 1
            why shop/web -n office       | "shop/web" conflicts with --namespace office
            why 192.0.2.1 -n shop        | --namespace cannot be used with an IP
            why Web                      | invalid Service name "Web"
            why a/b/c                    | invalid Service name "b/c"
            services --node a&pool=b     | invalid node name "a&pool=b"
            services --pool=             | invalid pool name ""
            who 192.0.2.1;ls             | invalid IP "192.0.2.1;ls"
            ui --port 65536              | invalid value "65536" for --port
            """)
    void rejectsWhatItWouldNotUse(String arguments, String message) {
        assertEquals("", plugin.run(arguments).expectError(2, message).out());
    }

    @Test
    void everyCommandHasHelp() {
        List<String> commands = plugin.complete("");
        assertEquals(16, commands.size(), commands::toString);
        plugin.run("--help").expect(0, commands.toArray(String[]::new));
        for (String command : commands) {
            String help = plugin.run(command + " -h")
                    .expect(0, "Usage:\n  kubectl metallb " + command, "Examples:", "--installation")
                    .out();
            assertEquals(help, plugin.run("help " + command).out());
        }
        plugin.run("").expect(2, "Usage:");
    }

    @Test
    void reportsTheProjectVersion() {
        plugin.run("--version").expect(0, "Plugin: " + ProjectFiles.version() + "\n");
        plugin.run("version --client -o json").expect(0, "{\"plugin\": \"" + ProjectFiles.version() + "\"}");
    }

    @Test
    void completesCommandsFlagsAndFormats() {
        assertEquals(List.of("status", "services", "spread"), plugin.complete("s"));
        assertEquals(List.of("doctor"), plugin.complete("--context c d"));
        assertEquals(List.of("--dry-run"), plugin.complete("move --dr"));
        assertEquals(List.of(), plugin.complete("status --dr"));
        assertEquals(List.of("wide", "json", "yaml", "name"), plugin.complete("services -o "));
        assertEquals(List.of("yaml"), plugin.complete("why --output=y"));
        assertEquals(List.of(), plugin.complete("status --unknown "));
    }
}
