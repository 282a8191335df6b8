package dev.metallbj.crd;

import static java.util.Objects.requireNonNullElseGet;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import org.jspecify.annotations.Nullable;

/**
 * The base class of the custom resources, each of which has metadata and a fixed API version.
 *
 * <p>It does not extend fabric8's {@code CustomResource}, which stores eight strings about the kind in every object.
 * Unknown fields are dropped during deserialization, so never write a whole object back; patch only its status.
 */
@JsonPropertyOrder({"apiVersion", "kind", "metadata", "spec", "status"})
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonDeserialize(using = JsonDeserializer.None.class) // the inherited one chooses the class by kind
public abstract class MetallbResource implements HasMetadata, Namespaced {
    /** The API group of all kinds except BGPSessionState. */
    public static final String GROUP = "metallb.io";

    /** The storage version of all kinds except BGPPeer. */
    public static final String VERSION = "v1beta1";

    private ObjectMeta metadata = new ObjectMeta();

    @Override
    public ObjectMeta getMetadata() {
        return metadata;
    }

    @Override
    public void setMetadata(@Nullable ObjectMeta metadata) {
        this.metadata = requireNonNullElseGet(metadata, ObjectMeta::new);
    }

    /** Ignores the value, because the class determines the version. */
    @Override
    public void setApiVersion(String version) {}

    /** Returns {@code Kind namespace/name}, which identifies the object in messages. */
    public String describe() {
        String name = metadata.getName() == null || metadata.getName().isEmpty() ? "(unnamed)" : metadata.getName();
        return getKind() + " " + (metadata.getNamespace() == null ? "" : metadata.getNamespace() + "/") + name;
    }
}
