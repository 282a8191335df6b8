package dev.metallbj.runtime.kubernetes.model;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Objects;

/**
 * The base class for resources with thousands of objects. It keeps only the metadata in use, and builds fabric8's
 * {@link ObjectMeta} on demand.
 *
 * <p>Only the deserializer and the cache modify an object, before it is published. Each subclass must declare {@code
 * JsonDeserializer.None}, as {@link SlimObject} explains.
 */
public abstract class BriefObject implements HasMetadata {

    private static final long OPAQUE = -1;

    private String key = "";
    private String namespace = "";
    private long version = OPAQUE;

    /** The resourceVersion, if it is not a number. */
    private String opaqueVersion = "";

    /**
     * Returns {@code namespace/name}, or {@code name} if cluster-scoped. The instance is stable, so caches can share
     * it.
     */
    public final String key() {
        return key;
    }

    /** Returns the namespace, which is empty for a cluster-scoped object. */
    public final String namespace() {
        return namespace;
    }

    /** Returns the object's name. */
    public String name() {
        return namespace.isEmpty() ? key : key.substring(namespace.length() + 1);
    }

    /** Returns {@code metadata.resourceVersion}, which is empty if the object has not been stored yet. */
    public final String resourceVersion() {
        return version == OPAQUE ? opaqueVersion : Long.toString(version);
    }

    /**
     * Returns the resourceVersion as a number, which grows with each change to any object, or 0 if it is not a number.
     */
    public final long revision() {
        return Math.max(version, 0);
    }

    /** Returns a new copy on each call, so changing the result has no effect. */
    @Override
    public ObjectMeta getMetadata() {
        ObjectMeta metadata = new ObjectMeta();
        metadata.setName(name());
        if (!namespace.isEmpty()) {
            metadata.setNamespace(namespace);
        }
        String resourceVersion = resourceVersion();
        if (!resourceVersion.isEmpty()) {
            metadata.setResourceVersion(resourceVersion);
        }
        return metadata;
    }

    @Override
    public void setMetadata(ObjectMeta metadata) {
        String name = Compact.text(metadata.getName());
        namespace = Compact.text(metadata.getNamespace());
        key = namespace.isEmpty() ? name : namespace + "/" + name;
        setResourceVersion(Compact.text(metadata.getResourceVersion()));
    }

    /** Stores the resourceVersion as a number if possible, because a string would take 48 bytes. */
    private void setResourceVersion(String text) {
        version = number(text);
        opaqueVersion = version == OPAQUE ? text : "";
    }

    private static long number(String text) {
        try {
            long number = Long.parseLong(text);
            return number >= 0 && Long.toString(number).equals(text) ? number : OPAQUE;
        } catch (NumberFormatException e) {
            return OPAQUE;
        }
    }

    /** Has no effect, because the class determines the API version. */
    @Override
    public void setApiVersion(String version) {}

    /**
     * Reuses the equal strings of this object's previous version, which other data structures already refer to. Must be
     * called before this object is published.
     */
    public void adopt(BriefObject before) {
        key = same(key, before.key);
    }

    /** Returns {@code before} if the values are equal, and otherwise {@code value}. */
    static <V> V same(V value, V before) {
        return Objects.equals(value, before) ? before : value;
    }
}
