package dev.metallbj.runtime.kubernetes;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.deser.std.StdScalarDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.io.IOException;
import java.io.Serial;

/**
 * Makes Jackson deduplicate frequent strings, such as label keys and namespaces, and skip managed fields, which are a
 * third of the API server's JSON.
 */
final class StringDeduplicationModule extends SimpleModule {

    @Serial
    private static final long serialVersionUID = 1L;

    /** A power of two. Strings with the same slot replace each other, so memory use is bounded. */
    private static final int CACHE_SIZE = 2048;

    /** Longer strings rarely repeat. */
    private static final int MAX_LENGTH = 64;

    // Races are harmless: strings are immutable, and a stale read only keeps a second copy.
    private static final String[] CACHE = new String[CACHE_SIZE];

    StringDeduplicationModule() {
        addDeserializer(String.class, new Values());
        addKeyDeserializer(String.class, new Keys());
        setMixInAnnotation(ObjectMeta.class, WithoutManagedFields.class);
    }

    /** Returns an equal cached string, or caches and returns this one. */
    static String shared(String text) {
        if (text.length() > MAX_LENGTH) {
            return text;
        }
        int hash = text.hashCode();
        int slot = (hash ^ (hash >>> 16)) & (CACHE_SIZE - 1);
        String kept = CACHE[slot];
        if (text.equals(kept)) {
            return kept;
        }
        CACHE[slot] = text;
        return text;
    }

    // The annotation is on the class, because a mix-in on the getter has no effect.
    @JsonIgnoreProperties(
            value = {"managedFields"},
            ignoreUnknown = true)
    private interface WithoutManagedFields {}

    private static final class Values extends StdScalarDeserializer<String> {

        @Serial
        private static final long serialVersionUID = 1L;

        Values() {
            super(String.class);
        }

        @Override
        public String deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            return shared(
                    com.fasterxml.jackson.databind.deser.std.StringDeserializer.instance.deserialize(parser, context));
        }
    }

    private static final class Keys extends KeyDeserializer {

        @Override
        public Object deserializeKey(String key, DeserializationContext context) {
            return shared(key);
        }
    }
}
