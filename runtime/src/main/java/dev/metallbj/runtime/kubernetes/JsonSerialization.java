package dev.metallbj.runtime.kubernetes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

/**
 * Parses JSON strings directly. fabric8 would copy each watch event and response into a stream with an 8 KiB buffer, to
 * detect YAML. It does not scan the class path for models. Thread-safe.
 */
final class JsonSerialization extends KubernetesSerialization {
    private final ObjectMapper json;

    JsonSerialization(ObjectMapper json) {
        super(json, false);
        this.json = json;
    }

    @Override
    public <T> T unmarshal(String text, Class<T> type) {
        try {
            return text.startsWith("{") ? json.readValue(text, type) : super.unmarshal(text, type);
        } catch (JsonProcessingException e) {
            throw KubernetesClientException.launderThrowable(e);
        }
    }
}
