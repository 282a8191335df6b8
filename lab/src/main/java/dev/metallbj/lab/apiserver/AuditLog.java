package dev.metallbj.lab.apiserver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Configures and reads the API server's audit log, which records each request with its user and result. */
public final class AuditLog {
    private static final String FILE = "audit.log";
    private static final String POLICY = "audit-policy.yaml";

    private AuditLog() {}

    /**
     * A resource request.
     *
     * @param verb the RBAC verb
     * @param group the API group, or empty for the core group
     * @param resource the plural name and any subresource, such as {@code services/status}
     * @param name the object's name, or empty for a collection
     * @param code the response status; 403 means denied
     */
    public record Request(String verb, String group, String resource, String name, int code) {}

    static void writePolicy(Path directory) throws IOException {
        Files.writeString(directory.resolve(POLICY), """
                apiVersion: audit.k8s.io/v1
                kind: Policy
                omitStages: [RequestReceived]
                rules:
                - {level: None, users: [admin, "system:apiserver"]}
                - {level: Metadata}
                """);
    }

    static List<String> arguments(Path directory) {
        return List.of(
                "--audit-policy-file=" + directory.resolve(POLICY),
                "--audit-log-path=" + directory.resolve(FILE),
                "--audit-log-mode=blocking");
    }

    static List<Request> read(Path directory, String user) {
        List<Request> requests = new ArrayList<>();
        ObjectMapper mapper = new ObjectMapper();
        try {
            for (String line : Files.readAllLines(directory.resolve(FILE))) {
                if (!line.contains(user)) {
                    continue; // skip other users' lines without the cost of parsing them
                }
                JsonNode event = mapper.readTree(line);
                if (event.at("/user/username").asText().equals(user) && event.has("objectRef")) {
                    requests.add(request(event));
                }
            }
            return requests;
        } catch (IOException e) {
            throw new UncheckedIOException(FILE, e);
        }
    }

    private static Request request(JsonNode event) {
        JsonNode object = event.path("objectRef");
        String subresource = object.path("subresource").asText();
        return new Request(
                event.path("verb").asText(),
                object.path("apiGroup").asText(),
                object.path("resource").asText() + (subresource.isEmpty() ? "" : "/" + subresource),
                object.path("name").asText(),
                event.at("/responseStatus/code").asInt());
    }
}
