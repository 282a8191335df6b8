package dev.metallbj.crd.bgp;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.metallbj.crd.MetallbResource;
import java.util.List;

/**
 * The base class of the BGP resources that users write. They may have been stored without a schema, so deserialization
 * never fails. It omits and records fields of the wrong type, and the parser reports them.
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
