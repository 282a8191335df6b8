package dev.metallbj.lab.prometheus;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.probe.Http;
import dev.metallbj.lab.process.Child;
import dev.metallbj.lab.process.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Runs Prometheus on a lab's control plane host until the lab ends. */
public final class PrometheusServer {
    private static final int PORT = 9090;
    private static final Duration HTTP_TIMEOUT = Duration.ofSeconds(5);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Namespace namespace;
    private final Child child;

    private PrometheusServer(Namespace namespace, Child child) {
        this.namespace = namespace;
        this.child = child;
    }

    /**
     * Starts Prometheus without waiting.
     *
     * @param directory its data directory
     */
    public static PrometheusServer start(Lab lab, Path configuration, Path directory) {
        Namespace namespace = lab.segment().namespace();
        List<String> argv = List.of(
                Commands.find("prometheus").orElseThrow().toString(),
                "--config.file=" + configuration,
                "--storage.tsdb.path=" + directory,
                "--web.listen-address=127.0.0.1:" + PORT,
                "--log.level=warn");
        return new PrometheusServer(
                namespace, lab.processes().start(Command.of("prometheus", argv).in(namespace)));
    }

    /** Returns whether Prometheus is ready. Until then, the other requests fail. */
    public boolean isReady() {
        try {
            return Http.get(namespace, "http://127.0.0.1:" + PORT + "/-/ready", HTTP_TIMEOUT, Map.of())
                            .status()
                    == 200;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the active targets. */
    List<JsonNode> targets() {
        return list(get("/api/v1/targets?state=active").path("activeTargets"));
    }

    /** Runs an instant query, and returns one entry for each series. */
    public List<JsonNode> query(String expression) {
        return list(get("/api/v1/query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8))
                .path("result"));
    }

    /** Returns the names of all metrics that it has scraped. */
    Set<String> names() {
        Set<String> names = new TreeSet<>();
        get("/api/v1/label/__name__/values").forEach(name -> names.add(name.asText()));
        return names;
    }

    /** Returns each rule with its health and, for alerts, its state. */
    public List<JsonNode> rules() {
        return list(get("/api/v1/rules").at("/groups/0/rules"));
    }

    /** Returns the end of its log. */
    public String log() {
        return child.logTail(15);
    }

    private JsonNode get(String path) {
        try {
            Http.Reply reply = Http.get(namespace, "http://127.0.0.1:" + PORT + path, HTTP_TIMEOUT, Map.of());
            if (reply.status() != 200) {
                throw new AssertionError(path + ": " + reply.status() + " " + reply.body());
            }
            return JSON.readTree(reply.body()).path("data");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<JsonNode> list(JsonNode array) {
        return JSON.convertValue(array, JSON.getTypeFactory().constructCollectionType(List.class, JsonNode.class));
    }
}
