package dev.metallbj.image.training;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/**
 * Serves an {@link ObjectStore} with as much of the Kubernetes API as the components need to load their classes. It
 * replaces kube-apiserver in builds that cannot run one. Each watch blocks its thread.
 */
record ApiResponder(ObjectStore store) implements HttpHandler {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern PATH = Pattern.compile(
            "/(?:api|apis/[^/]+)/v\\w+(?:/namespaces/[^/]+)?/(?<resource>\\w+)(?:/(?<name>[^/]+))?(?:/status)?");

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            Map<String, String> query = query(exchange);
            Matcher path = PATH.matcher(exchange.getRequestURI().getPath());
            if (!path.matches()) {
                send(exchange, Optional.empty());
            } else if (query.containsKey("watch")) {
                watch(exchange, path.group("resource"), query);
            } else {
                send(exchange, respond(exchange, path.group("resource"), path.group("name"), query));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Optional<ObjectNode> respond(HttpExchange exchange, String resource, String name, Map<String, String> query)
            throws IOException {
        JsonNode body = JSON.readTree(exchange.getRequestBody());
        if (resource.endsWith("accessreviews")) {
            body.withObject("/status").put("allowed", true);
            return Optional.of((ObjectNode) body);
        }
        return switch (exchange.getRequestMethod()) {
            case "GET" -> name == null ? Optional.of(list(resource, query)) : store.get(resource, name);
            case "PATCH" -> store.patch(resource, name, body);
            case "DELETE" -> store.delete(resource, name);
            default -> Optional.of(store.put(resource, (ObjectNode) body));
        };
    }

    private ObjectNode list(String resource, Map<String, String> query) {
        ObjectNode list = JSON.createObjectNode().put("apiVersion", "v1").put("kind", "List");
        list.putObject("metadata").put("resourceVersion", Integer.toString(store.version()));
        store.list(resource).stream().filter(selector(query)).forEach(list.putArray("items")::add);
        return list;
    }

    private void watch(HttpExchange exchange, String resource, Map<String, String> query)
            throws IOException, InterruptedException {
        exchange.sendResponseHeaders(200, 0);
        OutputStream out = exchange.getResponseBody();
        for (int version = Integer.parseInt(query.getOrDefault("resourceVersion", "0")); ; version++) {
            out.flush();
            ObjectStore.Change change = store.changeAfter(version);
            if (change.resource().equals(resource) && selector(query).test(change.object())) {
                JsonNode event =
                        JSON.createObjectNode().put("type", change.type()).set("object", change.object());
                out.write((event + "\n").getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    /** Evaluates the {@code key=value} terms of the label and field selectors, and ignores all other terms. */
    private static Predicate<JsonNode> selector(Map<String, String> query) {
        return object -> terms(query, "labelSelector")
                        .allMatch(term -> object.at("/metadata/labels")
                                .path(term[0])
                                .asText()
                                .equals(term[1]))
                && terms(query, "fieldSelector")
                        .allMatch(term -> object.at("/" + term[0].replace('.', '/'))
                                .asText()
                                .equals(term[1]));
    }

    private static Stream<String[]> terms(Map<String, String> query, String selector) {
        return Stream.of(query.getOrDefault(selector, "").split(","))
                .filter(term -> term.matches("[^!=]+=[^=]+"))
                .map(term -> term.split("="));
    }

    /** Compresses every response that may be compressed, because a real cluster has large lists. */
    private static void send(HttpExchange exchange, Optional<ObjectNode> object) throws IOException {
        boolean gzip = "gzip".equals(exchange.getRequestHeaders().getFirst("Accept-Encoding"));
        if (gzip) {
            exchange.getResponseHeaders().set("Content-Encoding", "gzip");
        }
        exchange.sendResponseHeaders(object.isPresent() ? 200 : 404, 0);
        OutputStream out = exchange.getResponseBody();
        JSON.writeValue(
                gzip ? new GZIPOutputStream(out) : out,
                object.orElseGet(() -> JSON.createObjectNode()
                        .put("apiVersion", "v1")
                        .put("kind", "Status")
                        .put("status", "Failure")
                        .put("reason", "NotFound")
                        .put("message", exchange.getRequestURI().getPath() + " not found")
                        .put("code", 404)));
    }

    private static Map<String, String> query(HttpExchange exchange) {
        Map<String, String> query = new HashMap<>();
        for (String pair :
                Objects.toString(exchange.getRequestURI().getRawQuery(), "").split("&")) {
            String[] parts = pair.split("=", 2);
            if (parts.length == 2 && !parts[1].isEmpty()) {
                query.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
            }
        }
        return query;
    }
}
