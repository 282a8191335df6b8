package dev.metallbj.runtime.access;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.metallbj.runtime.kubernetes.BoundedRequests;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;

/** Authenticates a token with a TokenReview, and authorizes its user with a SubjectAccessReview. Thread-safe. */
final class ApiReviewer implements Reviewer {

    /**
     * Applies to each of the two requests, because a scrape times out after 10 s. An unreachable admission webhook, such
     * as Gatekeeper's, delays a review by up to 4 s.
     */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

    private static final String TOKEN_REVIEWS = "/apis/authentication.k8s.io/v1/tokenreviews";
    private static final String ACCESS_REVIEWS = "/apis/authorization.k8s.io/v1/subjectaccessreviews";

    private final ObjectMapper json = new ObjectMapper();
    private final BoundedRequests requests;
    private final String path;

    ApiReviewer(KubernetesClient client, String path) {
        this.requests = new BoundedRequests(client, REQUEST_TIMEOUT);
        this.path = path;
    }

    @Override
    public Review review(String token) {
        ObjectNode review = object("authentication.k8s.io/v1", "TokenReview");
        review.putObject("spec").put("token", token);
        JsonNode response = post(TOKEN_REVIEWS, review);
        if (!response.path("authenticated").asBoolean()) {
            return new Review.Unknown(response.path("error").asText(""));
        }
        JsonNode user = response.path("user");
        return mayGet(user)
                ? new Review.Granted()
                : new Review.Denied(user.path("username").asText());
    }

    private boolean mayGet(JsonNode user) {
        ObjectNode review = object("authorization.k8s.io/v1", "SubjectAccessReview");
        ObjectNode spec = review.putObject("spec");
        spec.set("user", user.path("username"));
        copy(user, spec, "uid");
        copy(user, spec, "groups");
        copy(user, spec, "extra");
        spec.putObject("nonResourceAttributes").put("path", path).put("verb", "get");
        return post(ACCESS_REVIEWS, review).path("allowed").asBoolean();
    }

    private static void copy(JsonNode from, ObjectNode to, String field) {
        if (from.has(field)) {
            to.set(field, from.get(field));
        }
    }

    private ObjectNode object(String apiVersion, String kind) {
        return json.createObjectNode().put("apiVersion", apiVersion).put("kind", kind);
    }

    /** Creates a review and returns its {@code status}. */
    private JsonNode post(String url, ObjectNode review) {
        String response = requests.send(client -> client.raw(url, "POST", review.toString()));
        try {
            return json.readTree(response).path("status");
        } catch (JsonProcessingException e) {
            throw new KubernetesClientException("the response from " + url + " is not JSON", e);
        }
    }
}
