package dev.metallbj.controller.webhook.admission;

import static dev.metallbj.controller.webhook.admission.WebhookFixture.POOLS;
import static dev.metallbj.controller.webhook.admission.WebhookFixture.SYSTEM;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.webhook.admission.WebhookFixture.Response;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a malformed request gets an actionable HTTP error and does not affect the next request. */
class BadRequestsTest {
    private static final Map<String, Object> POOL =
            WebhookFixture.object("IPAddressPool", "p", SYSTEM, WebhookFixture.json("{addresses: [192.0.2.0/28]}"));

    private static WebhookFixture webhook;

    @BeforeAll
    static void open() {
        webhook = new WebhookFixture();
    }

    @AfterAll
    static void close() {
        webhook.close();
    }

    @AfterEach
    void assertNextRequestSucceeds() {
        assertTrue(webhook.post(POOLS, good()).allowed());
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET", "HEAD", "PUT", "DELETE", "OPTIONS"})
    void rejectsMethodsOtherThanPost(String method) {
        if (method.equals("HEAD")) {
            assertEquals(405, status(method));
            return;
        }
        Response response = webhook.send(to(POOLS).method(method, BodyPublishers.noBody()));
        assertFailure(response, 405, method + " is not supported here; use POST");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "text/plain|is \"text/plain\"; must be application/json",
                "application/jsonx|must be application/json"
            })
    void rejectsContentTypesOtherThanJson(String type, String message) {
        assertFailure(
                webhook.send(to(POOLS).header("Content-Type", type).POST(BodyPublishers.ofString(good()))),
                415,
                message);
        assertFailure(webhook.send(to(POOLS).POST(BodyPublishers.ofString(good()))), 415, "Content-Type is missing");
    }

    @Test
    void contentTypesMayHaveParameters() {
        Response response = webhook.send(to(POOLS)
                .header("Content-Type", "Application/JSON; charset=utf-8")
                .POST(BodyPublishers.ofString(good())));
        assertTrue(response.allowed());
    }

    @ParameterizedTest
    @ValueSource(strings = {"/more", "x"})
    void rejectsOtherPaths(String more) {
        assertFailure(webhook.post(POOLS + more, good()), 404, "is validated at " + POOLS);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "``|not a JSON object; expected an AdmissionReview",
                "hello|the body is not valid JSON (line 1, column 1); expected an AdmissionReview",
                "{\"kind\": |the body is not valid JSON",
                "null|kind is missing; must be AdmissionReview",
                "[]|not a JSON object; expected an AdmissionReview",
                "\"AdmissionReview\"|not a JSON object; expected an AdmissionReview",
                "5|not a JSON object; expected an AdmissionReview",
                "{}|kind is missing; must be AdmissionReview",
                "{} {}|the body",
                "{\"kind\": \"Pod\"}|kind is \"Pod\"; must be AdmissionReview",
                "{\"kind\": {}}|kind has the wrong type (line 1, column 10); expected a string",
                "{\"kind\": \"AdmissionReview\"}|apiVersion is missing; must be admission.k8s.io/v1",
                "{\"kind\": \"AdmissionReview\", \"apiVersion\": \"admission.k8s.io/v1beta1\"}|apiVersion is \"admission.k8s.io/v1beta1\"; must be admission.k8s.io/v1: set admissionReviewVersions",
                "{\"kind\": \"AdmissionReview\", \"apiVersion\": \"admission.k8s.io/v1\"}|request is missing",
                "{\"kind\": \"AdmissionReview\", \"apiVersion\": \"admission.k8s.io/v1\", \"request\": 1}|request has the wrong type (line 1, column 77); expected an object",
            })
    void rejectsBodiesThatAreNotAdmissionReviews(String body, String message) {
        assertFailure(webhook.post(POOLS, body), 400, message);
    }

    @Test
    void rejectsBinaryBodies() {
        assertFailure(
                webhook.send(json().POST(BodyPublishers.ofByteArray(new byte[] {(byte) 0xff, 0, (byte) 0xfe, 7}))),
                400,
                "the body is not valid JSON");
        assertFailure(webhook.post(POOLS, "[".repeat(100_000)), 400, "the body is no");
        assertFailure(webhook.post(POOLS, "{\"request\":{\"uid\":".repeat(50_000)), 413, "is nested too deeply");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "uid|null|request.uid is missing; the API server sets one",
                "uid|\"\"|request.uid is empty",
                "uid|\"  \"|request.uid is empty",
                "uid|5|request.uid is not a string",
                "uid|{\"a\": 1}|request.uid is not a string",
                "operation|null|request.operation is missing; must be CREATE, UPDATE or DELETE",
                "operation|\"CONNECT\"|request.operation is \"CONNECT\"; must be CREATE, UPDATE or DELETE",
                "operation|\"UPDATE\"|request.oldObject is missing; an UPDATE must contain the old IPAddressPool",
                "kind|null|request.kind is missing; this path validates metallb.io/v1beta1 IPAddressPool",
                "kind|{\"group\": \"\", \"version\": \"v1\", \"kind\": \"Service\"}|request.kind is \"/v1 Service\"; this path validates metallb.io/v1beta1 IPAddressPool; correct rules or clientConfig.service.path",
                "kind|{\"group\": \"metallb.io\", \"version\": \"v1beta1\", \"kind\": \"L2Advertisement\"}|request.kind is \"metallb.io/v1beta1 L2Advertisement\"",
                "kind|{\"group\": \"metallb.io\", \"version\": \"v1\", \"kind\": \"IPAddressPool\"}|request.kind is \"metallb.io/v1 IPAddressPool\"",
                "kind|{\"group\": \"example.com\", \"version\": \"v1beta1\", \"kind\": \"IPAddressPool\"}|request.kind is \"example.com/v1beta1 IPAddressPool\"",
                "object|null|request.object is missing; it must contain the new IPAddressPool",
                "object|{\"metadata\": {}}|request.object.kind is missing",
                "object|{\"kind\": \"Pod\", \"metadata\": {}}|request.object.kind is \"Pod\"; this path validates ",
                "object|{\"kind\": \"IPAddressPool\"}|request.object.metadata is missing",
                "object|{\"kind\": \"IPAddressPool\", \"metadata\": {}, \"spec\": []}|request.object.spec has the wrong type",
                "object|{\"kind\": \"IPAddressPool\", \"metadata\": {}, \"spec\": {\"addresses\": [\"192.0.2.1/32\", {}]}}|request.object.spec.addresses[1] has the wrong type",
                "object|{\"kind\": \"IPAddressPool\", \"metadata\": {}, \"spec\": {\"addresses\": 3}}|request.object.spec.addresses has the wrong type",
                "object|{\"kind\": \"IPAddressPool\", \"metadata\": {}, \"spec\": {\"autoAssign\": \"maybe\"}}|request.object.spec.autoAssign has the wrong type",
                "object|{\"kind\": \"IPAddressPool\", \"metadata\": {}, \"spec\": {\"serviceAllocation\": {\"priority\": \"high\"}}}|request.object.spec.serviceAllocation.priority has the wrong type",
            })
    void namesInvalidRequestFields(String field, String value, String message) {
        Map<String, Object> request = request();
        request.put(field, WebhookFixture.json(value));
        assertFailure(webhook.post(POOLS, WebhookFixture.text(WebhookFixture.review(request))), 400, message);
    }

    @Test
    void longValuesAreShortened() {
        Map<String, Object> request = request();
        request.put("operation", "x".repeat(1_000_000));
        Response response = webhook.post(POOLS, WebhookFixture.text(WebhookFixture.review(request)));
        assertFailure(response, 400, "request.operation is \"xxx");
        assertTrue(response.message().length() < 300, () -> response.message().length() + " characters");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rejectsABodyOfFourMebibytes(boolean chunked) {
        Map<String, Object> request = request();
        request.put("padding", "x".repeat(4 << 20));
        assertFailure(
                webhook.send(json().POST(body(WebhookFixture.text(WebhookFixture.review(request)), chunked))),
                413,
                "the body exceeds 3 MiB, twice the size of the largest object that etcd stores; make the object smaller");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nearlyThreeMebibytesAreRead(boolean chunked) {
        Map<String, Object> request = request();
        request.put("padding", "x".repeat((3 << 20) - 1_000));
        assertTrue(webhook.send(json().POST(body(WebhookFixture.text(WebhookFixture.review(request)), chunked)))
                .allowed());
    }

    @Test
    void rejectsABodyWithTooManyValues() {
        Map<String, Object> request = request();
        request.put("uid", Collections.nCopies(60_000, "192.0.2.1/32"));
        assertFailure(
                webhook.post(POOLS, WebhookFixture.text(WebhookFixture.review(request))),
                413,
                "the body has more than 50000 values");
    }

    @Test
    void responseRepeatsTheUid() {
        Map<String, Object> request = request();
        request.put("uid", "0f6c \u00fc\ud83d\ude00");
        String body = webhook.post(POOLS, WebhookFixture.text(WebhookFixture.review(request)))
                .body();
        assertEquals(
                "{\"apiVersion\":\"admission.k8s.io/v1\",\"kind\":\"AdmissionReview\",\"response\":{\"uid\":\"0f6c \u00fc\ud83d\ude00\",\"allowed\":true}}",
                body);
    }

    private static BodyPublisher body(String text, boolean chunked) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return chunked
                ? BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(bytes))
                : BodyPublishers.ofByteArray(bytes);
    }

    private static String good() {
        return WebhookFixture.text(WebhookFixture.review(request()));
    }

    private static Map<String, Object> request() {
        Map<String, Object> request = new LinkedHashMap<>();
        request.put("uid", "u-1");
        request.put("kind", Map.of("group", "metallb.io", "version", "v1beta1", "kind", "IPAddressPool"));
        request.put("operation", "CREATE");
        request.put("namespace", SYSTEM);
        request.put("object", new HashMap<>(POOL));
        return request;
    }

    private static HttpRequest.Builder to(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + webhook.port() + path));
    }

    private static HttpRequest.Builder json() {
        return to(POOLS).header("Content-Type", "application/json");
    }

    private static int status(String method) {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                            to(POOLS).method(method, BodyPublishers.noBody()).build(),
                            HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void assertFailure(Response response, int code, String message) {
        assertEquals(code, response.code(), response::body);
        assertTrue(response.message().contains(message), response::body);
        assertTrue(response.body().contains("\"kind\":\"Status\""), response::body);
        assertFalse(response.body().contains("Exception"), response::body);
        assertFalse(response.body().contains("java"), response::body);
    }
}
