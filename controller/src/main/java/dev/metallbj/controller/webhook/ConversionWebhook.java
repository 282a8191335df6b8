package dev.metallbj.controller.webhook;

import static dev.metallbj.controller.webhook.BadRequestException.invalidField;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpHandler;
import dev.metallbj.crd.MetallbResource;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The conversion webhook of the BGPPeer CRD. The API server calls it to read or write a BGPPeer in a version other than
 * the stored one. Only {@code apiVersion} changes; every other field is preserved. Thread-safe, and active on every
 * replica.
 *
 * <p>It accepts ConversionReview in {@code apiextensions.k8s.io/v1} and in {@code v1beta1}, which has the same fields
 * and which MetalLB's CRD requests.
 */
public final class ConversionWebhook {

    /** The same path as in MetalLB's CRD. */
    public static final String PATH = "/convert";

    private static final String KIND = "BGPPeer";
    private static final Set<String> VERSIONS =
            Set.of(MetallbResource.GROUP + "/v1beta1", MetallbResource.GROUP + "/v1beta2");
    private static final Set<String> REVIEW_VERSIONS =
            Set.of("apiextensions.k8s.io/v1", "apiextensions.k8s.io/v1beta1");
    private static final TypeReference<Review> TYPE = new TypeReference<>() {};

    /** A ConversionReview before validation. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    private record Review(
            @Nullable String apiVersion,
            @Nullable String kind,
            @Nullable Request request) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    private record Request(
            @Nullable String uid,
            @Nullable String desiredAPIVersion,
            @Nullable List<JsonNode> objects) {}

    private record ReviewWithResponse(String apiVersion, String kind, Response response) {}

    private record Response(
            String uid,
            Result result,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            List<JsonNode> convertedObjects) {}

    /** The {@code status} is "Success" or "Failure". */
    private record Result(
            String status,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String message) {}

    private ConversionWebhook() {}

    /** Returns the handler for {@link #PATH}. */
    public static HttpHandler handler() {
        return new ReviewHandler(PATH, KIND + " is converted", ConversionWebhook::review);
    }

    private static byte[] review(InputStream body) throws IOException, BadRequestException {
        Review review = ReviewBody.read(body, TYPE, "a ConversionReview").review();
        if (review == null || !"ConversionReview".equals(review.kind())) {
            throw invalidField("kind", review == null ? null : review.kind(), "must be ConversionReview");
        }
        String version = review.apiVersion();
        if (version == null || !REVIEW_VERSIONS.contains(version)) {
            throw invalidField(
                    "apiVersion",
                    version,
                    "must be apiextensions.k8s.io/v1: set conversionReviewVersions in the CustomResourceDefinition to [v1]");
        }
        Request request = review.request();
        if (request == null) {
            throw invalidField("request", null, "it must contain the objects to convert");
        }
        String uid = request.uid();
        if (uid == null || uid.isBlank()) {
            throw invalidField("request.uid", uid, "the API server sets one for each request");
        }
        return ReviewBody.encode(new ReviewWithResponse(version, "ConversionReview", convert(uid, request)));
    }

    private static Response convert(String uid, Request request) {
        String desired = requireNonNullElse(request.desiredAPIVersion(), "");
        if (!VERSIONS.contains(desired)) {
            return failure(uid, "request.desiredAPIVersion", desired);
        }
        List<JsonNode> objects = requireNonNullElse(request.objects(), List.of());
        for (JsonNode object : objects) {
            if (!KIND.equals(object.path("kind").asText())) {
                return failure(uid, "kind", object.path("kind").asText());
            }
            if (!VERSIONS.contains(object.path("apiVersion").asText())) {
                return failure(uid, "apiVersion", object.path("apiVersion").asText());
            }
            ((ObjectNode) object).put("apiVersion", desired);
        }
        return new Response(uid, new Result("Success", ""), objects);
    }

    private static Response failure(String uid, String field, String value) {
        String message = field + " is \"" + BadRequestException.truncate(value) + "\"; this path converts " + KIND
                + " from and to "
                + String.join(" and ", VERSIONS.stream().sorted().toList());
        return new Response(uid, new Result("Failure", message), null);
    }
}
