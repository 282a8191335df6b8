package dev.metallbj.controller.webhook.admission;

import static dev.metallbj.controller.webhook.BadRequestException.invalidField;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.controller.webhook.BadRequestException;
import dev.metallbj.controller.webhook.ReviewBody;
import dev.metallbj.controller.webhook.TruncatedSpec;
import dev.metallbj.controller.webhook.admission.AdmissionRequest.Item;
import dev.metallbj.controller.webhook.admission.AdmissionRequest.Operation;
import dev.metallbj.controller.webhook.admission.AdmissionReview.Kind;
import dev.metallbj.controller.webhook.admission.AdmissionReview.Metadata;
import dev.metallbj.controller.webhook.admission.AdmissionReview.Request;
import dev.metallbj.controller.webhook.admission.AdmissionReview.ReviewedObject;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.crd.L2Advertisement;
import dev.metallbj.crd.MetallbResource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A resource kind, and the check that a review is well-formed and about that kind. Pure.
 *
 * @param name the value of {@code kind}
 * @param versions the accepted API versions
 * @param type the Jackson type of its review
 * @param <S> the type of its spec
 */
record ReviewedKind<S>(String name, Set<String> versions, TypeReference<AdmissionReview<S>> type) {
    static final ReviewedKind<IPAddressPool.Spec> POOL =
            new ReviewedKind<>("IPAddressPool", Set.of(MetallbResource.VERSION), new TypeReference<>() {});

    static final ReviewedKind<L2Advertisement.Spec> ADVERTISEMENT =
            new ReviewedKind<>("L2Advertisement", Set.of(MetallbResource.VERSION), new TypeReference<>() {});

    private static final String REVIEW_VERSION = "admission.k8s.io/v1";

    /** Describes a kind that may have been stored without a schema, so that its spec can be any JSON. */
    static ReviewedKind<JsonNode> untyped(String name, String... versions) {
        return new ReviewedKind<>(name, Set.of(versions), new TypeReference<>() {});
    }

    /**
     * Validates a review and returns its request.
     *
     * @throws BadRequestException with a message that names the first invalid field
     */
    AdmissionRequest<S> check(ReviewBody.Parsed<AdmissionReview<S>> body) throws BadRequestException {
        AdmissionReview<S> review = body.review();
        if (review == null || !"AdmissionReview".equals(review.kind())) {
            throw invalidField("kind", review == null ? null : review.kind(), "must be AdmissionReview");
        }
        if (!REVIEW_VERSION.equals(review.apiVersion())) {
            throw invalidField(
                    "apiVersion",
                    review.apiVersion(),
                    "must be " + REVIEW_VERSION
                            + ": set admissionReviewVersions in the ValidatingWebhookConfiguration to [v1]");
        }
        Request<S> request = review.request();
        if (request == null) {
            throw invalidField("request", null, "it must contain the object to review");
        }
        String uid = uid(request.uid());
        checkKind(request.kind());
        Operation operation = operation(request.operation());
        Optional<Item<S>> object =
                item("request.object", request.object(), body.truncated().get("object"));
        Optional<Item<S>> before =
                item("request.oldObject", request.oldObject(), body.truncated().get("oldObject"));
        if (operation != Operation.DELETE && object.isEmpty()) {
            throw invalidField("request.object", null, "it must contain the new " + name);
        }
        if (operation == Operation.UPDATE && before.isEmpty()) {
            throw invalidField("request.oldObject", null, "an UPDATE must contain the old " + name);
        }
        return new AdmissionRequest<>(uid, requireNonNullElse(request.namespace(), ""), operation, object, before);
    }

    private static String uid(@Nullable Object uid) throws BadRequestException {
        if (uid instanceof String text && !text.isBlank()) {
            return text;
        }
        throw new BadRequestException(
                400,
                "request.uid "
                        + switch (uid) {
                            case null -> "is missing";
                            case String _ -> "is empty";
                            default -> "is not a string";
                        }
                        + "; the API server sets one for each request, and expects it in the response");
    }

    private void checkKind(@Nullable Kind kind) throws BadRequestException {
        boolean right = kind != null
                && MetallbResource.GROUP.equals(kind.group())
                && name.equals(kind.kind())
                && kind.version() != null
                && versions.contains(kind.version());
        if (!right) {
            throw invalidField("request.kind", kind == null ? null : kind.toString(), wantedKind());
        }
    }

    private Operation operation(@Nullable String text) throws BadRequestException {
        for (Operation operation : Operation.values()) {
            if (operation.name().equals(text)) {
                return operation;
            }
        }
        throw invalidField("request.operation", text, "must be CREATE, UPDATE or DELETE");
    }

    private Optional<Item<S>> item(String field, @Nullable ReviewedObject<S> object, @Nullable TruncatedSpec truncated)
            throws BadRequestException {
        if (object == null) {
            return Optional.empty();
        }
        if (!name.equals(object.kind())) {
            throw invalidField(field + ".kind", object.kind(), wantedKind());
        }
        Metadata metadata = object.metadata();
        if (metadata == null) {
            throw invalidField(field + ".metadata", null, "it must contain the metadata of the " + name);
        }
        return Optional.of(new Item<>(
                nameOf(metadata),
                requireNonNullElse(metadata.labels(), Map.of()),
                metadata.deletionTimestamp() != null,
                Optional.ofNullable(object.spec()),
                Optional.ofNullable(truncated)));
    }

    // The API server may call the webhook before it has generated the name.
    private static String nameOf(Metadata metadata) {
        String name = requireNonNullElse(metadata.name(), "");
        return name.isEmpty() ? requireNonNullElse(metadata.generateName(), "") : name;
    }

    private String wantedKind() {
        return "this path validates "
                + MetallbResource.GROUP
                + "/"
                + String.join("|", versions)
                + " "
                + name
                + "; correct rules or clientConfig.service.path in the ValidatingWebhookConfiguration";
    }
}
