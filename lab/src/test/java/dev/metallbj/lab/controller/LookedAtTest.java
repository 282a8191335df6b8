package dev.metallbj.lab.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.controller.Controller;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The controller watches what only the status page needs while somebody looks, and for a minute more. */
class LookedAtTest {
    private static final Duration FORGOTTEN = Duration.ofSeconds(75);

    @Test
    void nothingIsKeptForThePageAMinuteAfterTheLastQuestion() throws Exception {
        int port = ControllerCluster.freePort();
        try (ControllerCluster cluster = ControllerCluster.start();
                HttpClient http = HttpClient.newHttpClient()) {
            cluster.pool("green", "192.0.2.0/24");
            Controller controller = cluster.startController("--status-page-port=" + port);
            cluster.create("default", "web");
            cluster.awaitIps("default", "web", "192.0.2.0");
            assertFalse(controller.isLookedAt());

            JsonNode all = ask(http, port, "");
            assertTrue(all.path("whole").asBoolean());
            assertEquals("default/web", all.at("/services/0/name").asText());
            assertTrue(controller.isLookedAt());

            cluster.create("default", "mail");
            cluster.awaitIps("default", "mail", "192.0.2.1");
            assertTrue(Await.until(Duration.ofSeconds(1), () -> tellsOfMailAlone(http, port, all)));

            assertTrue(Await.until(FORGOTTEN, () -> !controller.isLookedAt()));
            assertTrue(
                    Await.until(Duration.ofSeconds(15), () -> threads().isEmpty()),
                    () -> "threads of the page: " + threads());
            assertTrue(
                    ask(http, port, all.path("revision").asText()).path("whole").asBoolean());
        }
    }

    private static boolean tellsOfMailAlone(HttpClient http, int port, JsonNode all) {
        JsonNode news = ask(http, port, all.path("revision").asText());
        assertFalse(news.path("whole").asBoolean());
        return news.path("services").findValuesAsText("name").contains("default/mail");
    }

    private static JsonNode ask(HttpClient http, int port, String revision) {
        URI uri = URI.create("http://127.0.0.1:" + port + "/overview?after=" + revision);
        try {
            HttpResponse<String> answer =
                    http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
            assertEquals(200, answer.statusCode(), answer::body);
            return new ObjectMapper().readTree(answer.body());
        } catch (IOException failed) {
            throw new AssertionError(failed);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new AssertionError(stopped);
        }
    }

    private static Set<String> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(Set.of("onlookers", "reports", "doctor", "status-page-port")::contains)
                .collect(Collectors.toSet());
    }
}
