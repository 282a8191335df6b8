package dev.metallbj.lab.plugin;

import java.io.IOException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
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
        plugin.run(arguments).expect(1);
    }
}
