package dev.metallbj.runtime.kubernetes.model;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;

/**
 * The base class of the slim models. Only the deserializer calls the setters.
 *
 * <p>Each subclass must declare {@code JsonDeserializer.None}. Otherwise it inherits fabric8's deserializer, which
 * looks up the class by kind in a registry that this project does not fill.
 */
public abstract class SlimObject implements HasMetadata {

    private ObjectMeta metadata = new ObjectMeta();

    @Override
    public ObjectMeta getMetadata() {
        return metadata;
    }

    @Override
    public void setMetadata(ObjectMeta metadata) {
        this.metadata = metadata;
    }

    /** Has no effect, because the class determines the API version. */
    @Override
    public void setApiVersion(String version) {}
}
