package dev.metallbj.controller.webhook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the BGPPeer conversion webhook on a real port. {@code RotationIT} tests it with an API server. */
class ConversionWebhookTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * Values that a conversion could corrupt: version-specific fields, large and fractional numbers, strings, empty
     * values and null.
     */
    private static final String REST = """
            "kind": "BGPPeer", "metadata": {"name": "router", "annotations": {"a": "\\u00fc \\" \\\\ \\n"}, "generation": 9007199254740993},
            "spec": {"myASN": 4294967295, "peerAddress": "2001:db8::1", "keepaliveTime": "30s", "weight": 0.1, "big": 12345678901234567890,
              "nodeSelectors": [{"matchLabels": {}}], "none": null, "list": []}, "unknown": {"apiVersion": "kept"}""";

    private static HttpServer server;
    private static HttpClient client;

    @BeforeAll
    static void open() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 10);
        server.createContext(ConversionWebhook.PATH, ConversionWebhook.handler());
        server.start();
        client = HttpClient.newHttpClient();
    }

    @AfterAll
    static void close() {
        server.stop(0);
        client.close();
    }

    @ParameterizedTest
    @CsvSource({"v1, v1beta1, v1beta2", "v1, v1beta2, v1beta1", "v1, v1beta2, v1beta2", "v1beta1, v1beta1, v1beta2"})
    void everyFieldIsKept(String review, String from, String to) throws Exception {
        String objects = object(from) + ", " + object("v1beta2");
        JsonNode answer = JSON.readTree(post(review("apiextensions.k8s.io/" + review, "metallb.io/" + to, objects))
                .body());
        assertEquals(JSON.readTree("""
                        {"apiVersion": "apiextensions.k8s.io/%s", "kind": "ConversionReview",
                         "response": {"uid": "u-1", "result": {"status": "Success"}, "convertedObjects": [%s, %s]}}""".formatted(review, object(to), object(to))), answer);
    }

    @Test
    void convertsAnEmptyList() throws Exception {
        JsonNode answer = JSON.readTree(post(review("apiextensions.k8s.io/v1", "metallb.io/v1beta1", ""))
                .body());
        assertEquals("Success", answer.at("/response/result/status").asText());
        assertEquals(0, answer.at("/response/convertedObjects").size());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "metallb.io/v1|{\"apiVersion\": \"metallb.io/v1beta1\", \"kind\": \"BGPPeer\"}|request.desiredAPIVersion is \"metallb.io/v1\"",
                "metallb.io/v1beta1|{\"apiVersion\": \"metallb.io/v1alpha1\", \"kind\": \"BGPPeer\"}|apiVersion is \"metallb.io/v1alpha1\"",
                "metallb.io/v1beta1|{\"apiVersion\": \"metallb.io/v1beta1\", \"kind\": \"AddressPool\"}|kind is \"AddressPool\"",
                "metallb.io/v1beta1|null|kind is \"\"",
            })
    void failureNamesTheUnsupportedKindOrVersion(String desired, String object, String message) throws Exception {
        HttpResponse<String> response = post(review("apiextensions.k8s.io/v1", desired, object));
        assertEquals(200, response.statusCode());
        JsonNode answer = JSON.readTree(response.body()).get("response");
        assertEquals("u-1", answer.get("uid").asText());
        assertEquals("Failure", answer.at("/result/status").asText());
        assertEquals(
                message + "; this path converts BGPPeer from and to metallb.io/v1beta1 and metallb.io/v1beta2",
                answer.at("/result/message").asText());
        assertTrue(answer.path("convertedObjects").isMissingNode());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "[]|the body is not a JSON object; expected a ConversionReview",
                "{\"kind\": \"AdmissionReview\"}|kind is \"AdmissionReview\"; must be ConversionReview",
                "{\"kind\": \"ConversionReview\", \"apiVersion\": \"v2\"}|apiVersion is \"v2\"; must be apiextensions.k8s.io/v1",
                "{\"kind\": \"ConversionReview\", \"apiVersion\": \"apiextensions.k8s.io/v1\"}|request is missing",
                "{\"kind\": \"ConversionReview\", \"apiVersion\": \"apiextensions.k8s.io/v1\", \"request\": {}}|request.uid is missing",
            })
    void rejectsBodiesThatAreNotConversionReviews(String body, String message) throws Exception {
        HttpResponse<String> response = post(body);
        assertEquals(400, response.statusCode());
        assertTrue(JSON.readTree(response.body()).get("message").asText().startsWith(message), response::body);
    }

    private static String object(String version) {
        return "{\"apiVersion\": \"metallb.io/" + version + "\", " + REST + "}";
    }

    private static String review(String version, String desired, String objects) {
        return """
               {"kind": "ConversionReview", "apiVersion": "%s", "request": {"uid": "u-1", "desiredAPIVersion": "%s", "objects": [%s]}}""".formatted(version, desired, objects);
    }

    private static HttpResponse<String> post(String body) throws IOException, InterruptedException {
        URI uri = URI.create(
                "http://127.0.0.1:" + server.getAddress().getPort() + ConversionWebhook.PATH + "?timeout=30s");
        return client.send(
                HttpRequest.newBuilder(uri)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
