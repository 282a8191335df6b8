package dev.metallbj.lab.advisories;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the advisories page with a realistic SBOM and a local server that follows the documented OSV API. */
class AdvisoriesTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final LocalDate TODAY = LocalDate.of(2026, 1, 2);
    private static final String SBOM = """
            {"bomFormat": "CycloneDX", "components": [
              {"group": "org.yaml", "name": "snakeyaml", "version": "1.30", "purl": "pkg:maven/org.yaml/snakeyaml@1.30?type=jar"},
              {"group": "ch.qos.logback", "name": "logback-core", "version": "1.5.38", "purl": "pkg:maven/ch.qos.logback/logback-core@1.5.38?type=jar"},
              {"group": "dev.metallbj", "name": "metallb-crds", "version": "0.1.0", "purl": "pkg:maven/dev.metallbj/metallb-crds@0.1.0?type=jar"},
              {"type": "platform", "name": "OpenJDK", "version": "25.0.1"},
              {"name": "libc6", "version": "2.36-9+deb12u9",
               "purl": "pkg:deb/debian/libc6@2.36-9+deb12u9?arch=amd64&distro=debian-12&upstream=glibc@2.36-9+deb12u9"}]}""";

    @TempDir
    Path directory;

    private final List<JsonNode> requests = new CopyOnWriteArrayList<>();
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void listsAdvisoriesInATable() throws IOException {
        serve(Map.of(
                "org.yaml:snakeyaml", List.of("GHSA-1", "GHSA-2"),
                "glibc", List.of("DSA-1", "DEBIAN-CVE-1")));
        advisory("GHSA-1", """
                {"aliases": ["CVE-2022-1"], "summary": "Deep *nesting* | stack\\noverflow", "affected": [
                  {"package": {"ecosystem": "Maven", "name": "org.yaml:snakeyaml"},
                   "ranges": [{"events": [{"introduced": "0"}, {"fixed": "1.31"}]}, {"events": [{"introduced": "2.0"}, {"fixed": "2.1"}]}]},
                  {"package": {"ecosystem": "Maven", "name": "other:fork"}, "ranges": [{"events": [{"fixed": "9"}]}]}]}""");
        advisory("GHSA-2", "{\"details\": \"First line.\\nSecond line.\"}");
        advisory("DSA-1", """
                {"summary": "glibc - update", "affected": [
                  {"package": {"ecosystem": "Debian:11", "name": "glibc"}, "ranges": [{"events": [{"fixed": "2.31"}]}]},
                  {"package": {"ecosystem": "Debian:12", "name": "glibc"}, "ranges": [{"events": [{"fixed": "2.36-9+deb12u10"}]}]}]}""");
        advisory("DEBIAN-CVE-1", """
                {"details": "Disputed", "affected": [
                  {"package": {"ecosystem": "Debian:12", "name": "glibc"}, "ecosystem_specific": {"urgency": "unimportant"}}]}""");

        assertEquals("""
                # Advisories

                Advisories known on 2026-01-02 for the 3 packages in the image:

                | id | package | version | summary | fixed in |
                |---|---|---|---|---|
                | GHSA-1, CVE-2022-1 | org.yaml:snakeyaml | 1.30 | Deep \\*nesting\\* \\| stack | 1.31, 2.1 |
                | GHSA-2 | org.yaml:snakeyaml | 1.30 | First line. | none yet |
                | DSA-1 | glibc | 2.36-9+deb12u9 | glibc - update | 2.36-9+deb12u10 |
                """, page(url()));
        JsonNode first = requests.getFirst().path("queries").path(0);
        assertEquals(JSON.readTree("""
                {"version": "1.30", "package": {"ecosystem": "Maven", "name": "org.yaml:snakeyaml"}}"""), first);
    }

    @Test
    void followsPagination() throws IOException {
        server.createContext("/v1/querybatch", exchange -> {
            JsonNode query = JSON.readTree(exchange.getRequestBody()).path("queries");
            requests.add(query);
            respond(
                    exchange,
                    query.size() > 1
                            ? "{\"results\": [{\"vulns\": [{\"id\": \"GHSA-1\"}], \"next_page_token\": \"more\"}, {}, {}]}"
                            : "{\"results\": [{\"vulns\": [{\"id\": \"GHSA-2\"}]}]}");
        });
        advisory("GHSA-1", "{}");
        advisory("GHSA-2", "{}");

        String page = page(url() + "/");

        assertTrue(page.contains("| GHSA-1 |") && page.contains("| GHSA-2 |"), page);
        assertEquals("more", requests.getLast().path(0).path("page_token").asText());
        assertEquals(
                "snakeyaml",
                requests.getLast().path(0).path("package").path("name").asText().split(":")[1]);
    }

    @Test
    void reportsNoAdvisoriesWithTheDate() throws IOException {
        serve(Map.of());
        assertEquals(
                "# Advisories\n\nOn 2026-01-02, no advisories were known for the 3 packages in the image.\n",
                page(url()));
    }

    @Test
    void reportsWhyTheLookupFailed() throws IOException {
        assertReason("`OSV_URL`", "");
        assertReason("status 404", url());
        assertReason("not an HTTP URL", "no url");
        assertReason("not an HTTP URL", "osv.example");
        server.createContext("/text", exchange -> respond(exchange, "<html>"));
        assertReason("invalid JSON", url() + "/text");
        server.createContext("/short", exchange -> respond(exchange, "{\"results\": [{}]}"));
        assertReason("1 results for 3 queries", url() + "/short");
        server.createContext(
                "/endless",
                exchange -> respond(
                        exchange,
                        "{\"results\": [" + "{\"next_page_token\": \"x\"},".repeat(2)
                                + "{\"next_page_token\": \"x\"}]}"));
        assertReason("pagination did not end", url() + "/endless");
        String gone = url();
        server.stop(0);
        assertReason("ConnectException", gone);
    }

    @Test
    void timesOutOnAStalledResponse() throws IOException {
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 1000);
            exchange.getResponseBody().write('{');
            exchange.getResponseBody().flush();
        });
        String page = Advisories.page(dependencies(), url(), Duration.ofSeconds(1), TODAY);
        assertTrue(page.contains("no response within 1 s"), page);
    }

    private void assertReason(String reason, String url) throws IOException {
        String page = page(url);
        assertTrue(
                page.startsWith("# Advisories\n\n" + (url.isEmpty() ? "No lookup was done" : "The lookup failed")),
                page);
        assertTrue(page.contains(reason), page);
    }

    private String page(String url) throws IOException {
        return Advisories.page(dependencies(), url, Duration.ofSeconds(30), TODAY);
    }

    private SequencedSet<Dependency> dependencies() throws IOException {
        Path sbom = Files.writeString(directory.resolve("image.cdx.json"), SBOM);
        // The SBOMs of two architectures list the same packages.
        return SbomReader.read(List.of(sbom, sbom));
    }

    private String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Serves the given advisory IDs, by package name. */
    private void serve(Map<String, List<String>> ids) {
        server.createContext("/v1/querybatch", exchange -> {
            JsonNode query = JSON.readTree(exchange.getRequestBody());
            requests.add(query);
            List<String> results = new ArrayList<>();
            for (JsonNode one : query.path("queries")) {
                List<String> found = ids
                        .getOrDefault(one.path("package").path("name").asText(), List.of())
                        .stream()
                        .map(id -> "{\"id\": \"" + id + "\"}")
                        .toList();
                results.add(found.isEmpty() ? "{}" : "{\"vulns\": " + found + "}");
            }
            respond(exchange, "{\"results\": " + results + "}");
        });
    }

    private void advisory(String id, String json) {
        server.createContext("/v1/vulns/" + id, exchange -> respond(exchange, json));
    }

    private static void respond(HttpExchange exchange, String json) throws IOException {
        byte[] body = json.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }
}
