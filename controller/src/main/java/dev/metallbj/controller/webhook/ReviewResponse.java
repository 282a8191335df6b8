package dev.metallbj.controller.webhook;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes a response as JSON: an AdmissionReview with the decision, or a Status for an error. */
final class ReviewResponse {
    /** With 422, kubectl prints "The request is invalid" and the message. A 403 would suggest an RBAC problem. */
    private static final int INVALID = 422;

    private record Review(String apiVersion, String kind, Response response) {}

    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    private record Response(
            String uid,
            @JsonInclude(JsonInclude.Include.ALWAYS) boolean allowed,
            @Nullable Result status,
            List<String> warnings) {}

    private record Result(int code, String reason, String message) {}

    private record Status(String apiVersion, String kind, String status, int code, String reason, String message) {}

    private ReviewResponse() {}

    /** Encodes the decision for the request with this UID. */
    static byte[] of(String uid, Decision decision) {
        Response response = switch (decision) {
            case Decision.Allowed allowed -> new Response(uid, true, null, WarningFormatter.fit(allowed.warnings()));
            case Decision.Denied refused ->
                new Response(uid, false, new Result(INVALID, "Invalid", refused.message()), List.of());
        };
        return json(new Review("admission.k8s.io/v1", "AdmissionReview", response));
    }

    /** Encodes an error with an HTTP status code. The API server shows the Status's message to the user. */
    static byte[] failure(int code, String message) {
        return json(new Status("v1", "Status", "Failure", code, reason(code), message));
    }

    private static String reason(int code) {
        return switch (code) {
            case 404 -> "NotFound";
            case 405 -> "MethodNotAllowed";
            case 413 -> "RequestEntityTooLarge";
            case 415 -> "UnsupportedMediaType";
            case 500 -> "InternalError";
            default -> "BadRequest";
        };
    }

    static byte[] json(Object value) {
        try {
            return ReviewBody.JSON.writeValueAsString(value).getBytes(StandardCharsets.UTF_8);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot write " + value, e);
        }
    }
}
