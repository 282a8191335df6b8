package dev.metallbj.lab.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.Controller;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.runtime.tls.TlsSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that Helm rejects the values with which a component cannot start, and accepts their valid neighbors. */
@Tag("chart")
class StartupChecksIT {
    @TempDir
    static Path directory = Path.of("");

    private static Helm helm;

    @BeforeAll
    static void find() {
        helm = Helm.withoutCluster(directory);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            speaker: {resources: {limits: {memory: 50Mi}}}          | speaker.resources.limits.memory is 50Mi, but the speaker needs at least 64Mi
            speaker: {resources: {limits: {memory: 63Mi}}}          | Set it to 128Mi or more
            controller: {resources: {limits: {memory: 64M}}}        | controller.resources.limits.memory is 64M, but
            controller: {resources: {limits: {memory: 67108863}}}   | memory is 67108863, but
            controller: {resources: {limits: {memory: 100m}}}       | memory is 100m, but
            controller: {resources: {limits: {memory: 100MB}}}      | memory is 100MB, which is not a quantity. Use a value such as 128Mi
            speaker: {securityContext: {runAsNonRoot: true}}        | speaker.securityContext.runAsNonRoot is true
            speaker: {failoverTime: 11s}                            | speaker.failoverTime is "11s", but must be a duration from 100ms to 10s
            speaker: {standIn: 30}                                  | at '/speaker/standIn'
            speaker: {standIn: 2 minutes}                           | at '/speaker/standIn'
            speaker: {failoverTime: 1sec}                           | at '/speaker/failoverTime'
            speaker: {memberlist: {mlBindAddrOverride: eth0}}       | at '/speaker/memberlist/mlBindAddrOverride'
            speaker: {memberlist: {mlBindPort: 7472}}               | and speaker.memberlist.mlBindPort are both 7472
            speaker: {livenessProbe: {port: 7472}}                  | and the port of the speaker's probes are both 7472
            prometheus: {secureMetricsPort: 9443}                   | secureMetricsPort) and --webhook-port are both 9443
            """)
    void theErrorNamesTheValue(String values, String expected) {
        String error = Charts.renderError(helm, directory, values);
        assertTrue(error.contains(expected), error);
    }

    /** The image can be newer than the chart. */
    @Test
    void helmPassesOnUnknownFlags() {
        assertTrue(Charts.render(helm, directory, "speaker: {extraArgs: [--new-flag=1]}")
                .text()
                .contains("--new-flag=1"));
    }

    @Test
    void helmAcceptsTheArgumentsThatTheControllerAccepts() throws Exception {
        String suites = String.join(
                ",", SSLContext.getDefault().getSupportedSSLParameters().getCipherSuites());
        List<String> words = List.of("""
                -lb-class lan --metrics-secure --annotation-copies=F --webhook-http2 --host 192.0.2.1 --port=0
                --status-page-port=65535 --health-probe-bind-address=2001:db8::1 --health-probe-bind-address=
                --lease-duration=1h --lease-renew-deadline=.2s --lease-retry-period=100000us --tls-min-version=
                --tls-curve-preferences=4588,X25519,23,P-384,CurveP521 --tls-min-version VersionTLS12
                --tls-cipher-suites=%s""".formatted(suites).split("\\s"));
        TlsSettings.from(Controller.arguments(words, Map.of()));
        String arguments = Charts.render(helm, directory, "controller: {extraArgs: " + ChartFiles.json(words) + "}")
                .container("Deployment/metallb-controller")
                .path("args")
                .toString();
        assertTrue(arguments.endsWith(ChartFiles.json(words).substring(1)), arguments);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{speaker: {resources: {limits: {memory: 64Mi}}}, controller: {resources: {limits: {memory: 0.1Gi}}}}",
                "{speaker: {resources: {limits: {memory: 0}}}, controller: {resources: {limits: {memory: '129e6'}}}}",
                "speaker: {enabled: false, resources: {limits: {memory: 50Mi}}}",
                "speaker: {standIn: 0, extraArgs: ['--ml-bindaddr=$(HOST_IP)', --gratuitous-arp-interval=30]}",
                "speaker: {standIn: $(STAND_IN), failoverTime: $(TIME), memberlist: {mlBindAddrOverride: $(IP)}}",
                "speaker: {standIn: '', failoverTime: '', memberlist: {enabled: false, mlBindAddrOverride: eth0}}",
                "speaker: {standIn: 1h.5m, failoverTime: 100000us, memberlist: {mlBindAddrOverride: '::'}}",
                "{controller: {extraArgs: [--webhook-port, '9444']}, prometheus: {metricsPort: 9443}}",
                "speaker: {command: /wrapper, extraArgs: [--wrapper-flag]}",
                "{controller: {webhookMode: disabled}, prometheus: {metricsPort: 9443}}"
            })
    void helmAcceptsValuesThatWork(String values) {
        assertTrue(Charts.render(helm, directory, values)
                .find("Deployment/metallb-controller")
                .isPresent());
    }

    /** The charts that have this value default to TLS 1.2, so their users do not set the version. */
    @Test
    void metalLbsOlderCipherSuitesValueImpliesTls12() {
        String values = "controller: {tlsCipherSuites: TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256}";
        assertTrue(Charts.render(helm, directory, values).text().contains("--tls-min-version=VersionTLS12"));
    }

    @Test
    void theMinimumMemoryLimitIsThatOfTheStartScript() throws Exception {
        String script = Files.readString(ProjectFiles.get("runtime/src/main/dist/bin/start-jvm"));
        String error = Charts.renderError(helm, directory, "speaker: {resources: {limits: {memory: 1Mi}}}");
        assertEquals(
                script.replaceFirst("(?s).*\nrequire_memory \\S+ (\\d+).*", "$1"),
                error.replaceFirst("(?s).*at least (\\d+)Mi.*", "$1"));
    }
}
