package dev.metallbj.lab.advisories;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A client for version 1 of the OSV API. */
final class OsvClient {
    /** The API's maximum number of queries in one request. */
    private static final int MAX_BATCH_SIZE = 1000;
    /** Guards against a server that paginates forever. */
    private static final int MAX_REQUESTS = 100;

    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient client =
            HttpClient.newBuilder().followRedirects(HttpClient.Redirect.NORMAL).build();
    private final String url;
    private final Duration timeout;

    /**
     * Creates a client.
     *
     * @param url the base URL, without {@code /v1}
     * @param timeout the timeout of each request
     */
    OsvClient(String url, Duration timeout) {
        this.url = url.replaceAll("/+$", "");
        this.timeout = timeout;
    }

    private record Query(Dependency dependency, String pageToken) {}

    /** Returns the advisory IDs of each dependency that has any. */
    SequencedMap<Dependency, List<String>> findAdvisoryIds(Collection<Dependency> dependencies) throws IOException {
        SequencedMap<Dependency, List<String>> ids = new LinkedHashMap<>();
        Deque<Query> pending = new ArrayDeque<>();
        dependencies.forEach(dependency -> pending.add(new Query(dependency, "")));
        for (int requests = 0; !pending.isEmpty(); requests++) {
            if (requests == MAX_REQUESTS) {
                throw new IOException("pagination did not end; requests sent: " + MAX_REQUESTS);
            }
            List<Query> batch = new ArrayList<>();
            while (batch.size() < MAX_BATCH_SIZE && !pending.isEmpty()) {
                batch.add(pending.remove());
            }
            JsonNode results = queryBatch(batch);
            for (int i = 0; i < batch.size(); i++) {
                Dependency dependency = batch.get(i).dependency;
                for (JsonNode advisory : results.get(i).path("vulns")) {
                    ids.computeIfAbsent(dependency, none -> new ArrayList<>())
                            .add(advisory.path("id").asText());
                }
                String next = results.get(i).path("next_page_token").asText();
                if (!next.isEmpty()) {
                    pending.add(new Query(dependency, next));
                }
            }
        }
        return ids;
    }

    private JsonNode queryBatch(List<Query> batch) throws IOException {
        ObjectNode body = JSON.createObjectNode();
        ArrayNode queries = body.putArray("queries");
        for (Query query : batch) {
            ObjectNode one = queries.addObject().put("version", query.dependency.version());
            one.putObject("package")
                    .put("ecosystem", query.dependency.ecosystem())
                    .put("name", query.dependency.name());
            if (!query.pageToken.isEmpty()) {
                one.put("page_token", query.pageToken);
            }
        }
        JsonNode results = send(request("/v1/querybatch")
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(body.toString())))
                .path("results");
        if (results.size() != batch.size()) {
            throw new IOException(results.size() + " results for " + batch.size() + " queries");
        }
        return results;
    }

    /** Fetches an advisory in the OSV format. */
    JsonNode fetchAdvisory(String id) throws IOException {
        return send(request("/v1/vulns/" + URLEncoder.encode(id, StandardCharsets.UTF_8)));
    }

    private HttpRequest.Builder request(String path) throws IOException {
        try {
            return HttpRequest.newBuilder(URI.create(url + path));
        } catch (IllegalArgumentException e) {
            throw new IOException("not an HTTP URL: " + e.getMessage(), e);
        }
    }

    private JsonNode send(HttpRequest.Builder request) throws IOException {
        // HttpRequest's own timeout covers only the response headers, not the body.
        CompletableFuture<HttpResponse<String>> future =
                client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
        try {
            HttpResponse<String> response = future.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            if (response.statusCode() != 200) {
                throw new IOException("status " + response.statusCode());
            }
            return JSON.readTree(response.body());
        } catch (JsonProcessingException e) {
            throw new IOException("invalid JSON: " + e.getOriginalMessage(), e);
        } catch (TimeoutException e) {
            future.cancel(true);
            throw new IOException("no response within " + timeout.toSeconds() + " s", e);
        } catch (ExecutionException e) {
            throw new IOException(String.valueOf(e.getCause()), e);
        } catch (InterruptedException e) {
            future.cancel(true);
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
