package dev.metallbj.controller.webhook.admission;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.metallbj.controller.webhook.ReviewBody;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes a decision as an AdmissionReview. */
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

    private ReviewResponse() {}

    /** Encodes the decision for the request with this UID. */
    static byte[] of(String uid, Decision decision) {
        Response response = switch (decision) {
            case Decision.Allowed allowed -> new Response(uid, true, null, WarningFormatter.fit(allowed.warnings()));
            case Decision.Denied denied ->
                new Response(uid, false, new Result(INVALID, "Invalid", denied.message()), List.of());
        };
        return ReviewBody.encode(new Review("admission.k8s.io/v1", "AdmissionReview", response));
    }
}
