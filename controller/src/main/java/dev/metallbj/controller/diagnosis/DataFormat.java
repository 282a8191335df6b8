package dev.metallbj.controller.diagnosis;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import dev.metallbj.text.ControlCharacters;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.Optional;

/** Writes records as JSON or YAML, with one field per component and null for an empty {@link Optional}. Any thread. */
final class DataFormat {
    private DataFormat() {}

    /** The holder classes delay loading a mapper until its first use. */
    private static final class Json {
        static final ObjectMapper MAPPER = configure(new ObjectMapper());
    }

    private static final class Yaml {
        static final ObjectMapper MAPPER = configure(new ObjectMapper(YAMLFactory.builder()
                .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
                .disable(YAMLGenerator.Feature.SPLIT_LINES)
                .build()));
    }

    static void writeJson(Object value, OutputStream out) throws IOException {
        Json.MAPPER.writeValue(out, value);
        out.write('\n');
    }

    static void writeYaml(Object value, OutputStream out) throws IOException {
        Yaml.MAPPER.writeValue(out, value);
    }

    private static ObjectMapper configure(ObjectMapper mapper) {
        return mapper.registerModule(new SimpleModule()
                        .addSerializer(Instant.class, ToStringSerializer.instance)
                        .addSerializer(Optional.class, new OptionalSerializer())
                        .addSerializer(String.class, new TextSerializer()))
                .setVisibility(PropertyAccessor.IS_GETTER, Visibility.NONE)
                .enable(SerializationFeature.WRITE_ENUMS_USING_TO_STRING)
                .disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
    }

    private static final class OptionalSerializer extends JsonSerializer<Object> {
        @Override
        public void serialize(Object value, JsonGenerator out, SerializerProvider provider) throws IOException {
            provider.defaultSerializeValue(((Optional<?>) value).orElse(null), out);
        }
    }

    /** Escapes control and bidirectional characters, which a terminal or the page would act on after decoding. */
    private static final class TextSerializer extends JsonSerializer<String> {
        @Override
        public void serialize(String value, JsonGenerator out, SerializerProvider provider) throws IOException {
            out.writeString(ControlCharacters.escape(value));
        }
    }
}
