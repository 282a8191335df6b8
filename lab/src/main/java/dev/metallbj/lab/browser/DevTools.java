package dev.metallbj.lab.browser;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A WebSocket client for the Chrome DevTools Protocol. Send commands from one thread at a time. */
final class DevTools implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient http = HttpClient.newHttpClient();
    private final WebSocket socket;
    private final Map<Integer, CompletableFuture<JsonNode>> results = new ConcurrentHashMap<>();
    private int lastId;

    /** Connects to the DevTools URI that the browser prints at startup. */
    DevTools(URI uri) {
        this.socket = await("the connection", http.newWebSocketBuilder().buildAsync(uri, new Receiver()));
    }

    /** Reassembles messages and completes the future of each result. Ignores events. */
    private final class Receiver implements WebSocket.Listener {
        private final StringBuilder message = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
            message.append(part);
            if (last) {
                receive(message.toString());
                message.setLength(0);
            }
            from.request(1);
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public void onError(WebSocket from, Throwable error) {
            results.values().forEach(result -> result.completeExceptionally(error));
        }
    }

    private void receive(String message) {
        try {
            JsonNode response = JSON.readTree(message);
            CompletableFuture<JsonNode> result =
                    results.remove(response.path("id").asInt());
            if (result == null) {
                return;
            }
            if (response.has("error")) {
                result.completeExceptionally(
                        new IllegalStateException(response.get("error").toString()));
            } else {
                result.complete(response.path("result"));
            }
        } catch (JsonProcessingException e) {
            results.values().forEach(result -> result.completeExceptionally(e));
        }
    }

    /**
     * Sends a command and waits for its result.
     *
     * @param session a page's session ID, or empty for the browser itself
     * @throws IllegalStateException if the command fails or takes longer than 30 s
     */
    JsonNode send(String session, String method, Map<String, ?> parameters) {
        int id = ++lastId;
        ObjectNode command = JSON.createObjectNode().put("id", id).put("method", method);
        if (!session.isEmpty()) {
            command.put("sessionId", session);
        }
        command.set("params", JSON.valueToTree(parameters));
        CompletableFuture<JsonNode> result = new CompletableFuture<>();
        results.put(id, result);
        await(method, socket.sendText(command.toString(), true));
        return await(method, result);
    }

    private static <T> T await(String what, CompletableFuture<T> future) {
        try {
            return future.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("DevTools request failed: " + what, e);
        }
    }

    @Override
    public void close() {
        socket.abort();
        http.shutdownNow();
    }
}
