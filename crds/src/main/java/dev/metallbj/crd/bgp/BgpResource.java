package dev.metallbj.crd.bgp;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.metallbj.crd.MetallbResource;
import java.util.List;

/**
 * The base class of the BGP resources that users write. They may have been stored without a schema, so deserialization
 * never fails. It omits and records invalid fields, and the parser reports them.
 *
 * @param <S> the type of the spec
 */
public abstract sealed class BgpResource<S extends Record> extends MetallbResource
        permits BGPPeer, BGPAdvertisement, Community, BFDProfile {
    private final Class<S> type;
    private final LenientRecordReader records = new LenientRecordReader();
    private S spec;

    BgpResource(Class<S> type) {
        this.type = type;
        this.spec = records.read(type, "spec", JsonNodeFactory.instance.objectNode());
    }

    @JsonSetter("spec")
    final void readSpec(JsonNode stored) {
        spec = records.read(type, "spec", stored);
    }

    @JsonAnySetter
    final void readOther(String field, JsonNode stored) {
        if (!field.equals("kind") && !field.equals("status") && !stored.isNull()) {
            records.unknown(field, "indent it under spec, or remove it");
        }
    }

    final S spec() {
        return spec;
    }

    final String name() {
        return requireNonNullElse(getMetadata().getName(), "");
    }

    final List<LenientRecordReader.SchemaViolation> violations() {
        return records.violations();
    }
}
