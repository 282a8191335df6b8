package dev.metallbj.controller.webhook.admission;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The fields of an AdmissionReview that the webhook uses, before validation. {@link AdmissionRequest} is the validated
 * form.
 *
 * @param <S> the type of the object's spec
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record AdmissionReview<S>(
        @Nullable String apiVersion,
        @Nullable String kind,
        @Nullable Request<S> request) {

    /**
     * The review's request.
     *
     * @param uid any JSON value, so that a wrong type gets a specific error message
     * @param object null in a DELETE
     * @param oldObject null in a CREATE
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Request<S>(
            @Nullable Object uid,
            @Nullable Kind kind,
            @Nullable String namespace,
            @Nullable String operation,
            @Nullable ReviewedObject<S> object,
            @Nullable ReviewedObject<S> oldObject) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Kind(
            @Nullable String group,
            @Nullable String version,
            @Nullable String kind) {
        @Override
        public String toString() {
            return group + "/" + version + " " + kind;
        }
    }

    /** The object under review. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record ReviewedObject<S>(
            @Nullable String kind,
            @Nullable Metadata metadata,
            @Nullable S spec) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Metadata(
            @Nullable String name,
            @Nullable String generateName,
            @Nullable Map<String, String> labels,
            @Nullable String deletionTimestamp) {}
}
