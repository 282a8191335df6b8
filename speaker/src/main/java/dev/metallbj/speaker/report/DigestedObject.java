package dev.metallbj.speaker.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.metallbj.crd.MetallbResource;
import dev.metallbj.crd.bgp.BGPSessionState;
import dev.metallbj.crd.bgp.ServiceBGPStatus;
import dev.metallbj.runtime.kubernetes.model.BriefObject;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/** An object that this speaker writes, of which it keeps just enough to tell whether it is right: checksums. There may be one for each Service. */
@JsonIgnoreProperties(ignoreUnknown = true)
public abstract class DigestedObject extends BriefObject implements Namespaced {
    /** Labels and annotations that others add do not count. */
    private static final Set<String> OUR_KEYS = Set.of(
            ServiceBGPStatus.NODE_LABEL,
            ServiceBGPStatus.SERVICE_NAME_LABEL,
            ServiceBGPStatus.SERVICE_NAMESPACE_LABEL,
            BGPSessionState.NODE_LABEL,
            BGPSessionState.PEER_LABEL,
            BGPSessionState.VRF_LABEL,
            BGPSessionState.PEER_ANNOTATION,
            BGPSessionState.ROUTES_ANNOTATION,
            BGPSessionState.SINCE_ANNOTATION,
            BGPSessionState.REASON_ANNOTATION);

    private int metadataSum;
    private int statusSum;

    /** A ServiceBGPStatus. */
    @Group(MetallbResource.GROUP)
    @Version(MetallbResource.VERSION)
    @Kind("ServiceBGPStatus")
    @Plural("servicebgpstatuses")
    @JsonDeserialize(using = JsonDeserializer.None.class)
    public static final class BgpServiceStatus extends DigestedObject {}

    /** A BGPSessionState. */
    @Group("frrk8s.metallb.io")
    @Version("v1beta1")
    @Kind("BGPSessionState")
    @Plural("bgpsessionstates")
    @JsonDeserialize(using = JsonDeserializer.None.class)
    public static final class BgpSessionStatus extends DigestedObject {}

    @Override
    public void setMetadata(ObjectMeta metadata) {
        metadataSum = sum(
                requireNonNullElse(metadata.getLabels(), Map.of()),
                requireNonNullElse(metadata.getAnnotations(), Map.of()),
                Owners.uids(metadata));
        super.setMetadata(metadata);
    }

    public void setStatus(@Nullable Map<String, Object> status) {
        statusSum = sum(requireNonNullElse(status, Map.of()));
    }

    boolean hasMetadata(OwnedObjects.Content content, Owners owners) {
        return metadataSum == sum(content.labels(), content.annotations(), owners.uids());
    }

    boolean hasStatus(OwnedObjects.Content content) {
        return statusSum == sum(content.status());
    }

    private static int sum(Map<String, String> labels, Map<String, String> annotations, String owners) {
        Map<String, Object> all = new HashMap<>(labels);
        all.putAll(annotations);
        all.keySet().retainAll(OUR_KEYS);
        all.put("owners", owners);
        return sum(all);
    }

    private static int sum(Map<String, Object> members) {
        Map<String, Object> sorted = new TreeMap<>(members);
        sorted.values().removeIf(""::equals);
        CRC32 sum = new CRC32();
        sum.update(sorted.toString().getBytes(UTF_8));
        return (int) sum.getValue();
    }
}
