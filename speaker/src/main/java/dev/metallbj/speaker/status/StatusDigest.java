package dev.metallbj.speaker.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.metallbj.crd.MetallbResource;
import dev.metallbj.crd.ServiceL2Status;
import dev.metallbj.crd.bgp.BGPSessionState;
import dev.metallbj.crd.bgp.ServiceBGPStatus;
import dev.metallbj.runtime.kubernetes.model.BriefObject;
import dev.metallbj.speaker.status.StatusSynchronizer.Content;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * A status object that this speaker writes. There may be one for each Service, so it keeps only the checksums that show
 * whether it is up to date. The setters are for deserialization.
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public abstract class StatusDigest extends BriefObject implements Namespaced {
    /** The labels that the speaker manages. Other labels are ignored. */
    static final Set<String> LABEL_KEYS = Set.of(
            ServiceBGPStatus.NODE_LABEL,
            ServiceBGPStatus.SERVICE_NAME_LABEL,
            ServiceBGPStatus.SERVICE_NAMESPACE_LABEL,
            BGPSessionState.NODE_LABEL,
            BGPSessionState.PEER_LABEL,
            BGPSessionState.VRF_LABEL);

    /** The annotations that the speaker manages. Other annotations are ignored. */
    static final Set<String> ANNOTATION_KEYS = Set.of(
            BGPSessionState.PEER_ANNOTATION,
            BGPSessionState.ROUTES_ANNOTATION,
            BGPSessionState.SINCE_ANNOTATION,
            BGPSessionState.REASON_ANNOTATION);

    private int metadataChecksum;
    private int ownersChecksum;
    private int statusChecksum;

    /** A ServiceL2Status. It also keeps its Service and node, because MetalLB gives these objects random names. */
    @Group(MetallbResource.GROUP)
    @Version(MetallbResource.VERSION)
    @Kind("ServiceL2Status")
    @Plural("servicel2statuses")
    @JsonDeserialize(using = JsonDeserializer.None.class)
    public static final class Layer2ServiceStatus extends StatusDigest {
        private String service = "";
        private String node = "";

        @Override
        public void setMetadata(ObjectMeta metadata) {
            super.setMetadata(metadata);
            if (node.isEmpty()) {
                service = serviceOf(requireNonNullElse(metadata.getLabels(), Map.of()));
            }
        }

        @Override
        public void setStatus(@Nullable Map<String, Object> status) {
            super.setStatus(status);
            if (status != null && status.get("node") instanceof String name) {
                node = name;
                service = status.get("serviceNamespace") + "/" + status.get("serviceName");
            }
        }

        /** Returns the Service's namespace/name from the status, where it is immutable, or else from the labels. */
        String service() {
            return service;
        }

        /** Returns the node in the status, which is empty until the status is written. */
        String node() {
            return node;
        }
    }

    /** A ServiceBGPStatus. */
    @Group(MetallbResource.GROUP)
    @Version(MetallbResource.VERSION)
    @Kind("ServiceBGPStatus")
    @Plural("servicebgpstatuses")
    @JsonDeserialize(using = JsonDeserializer.None.class)
    public static final class BgpServiceStatus extends StatusDigest {}

    /** A BGPSessionState. */
    @Group("frrk8s.metallb.io")
    @Version("v1beta1")
    @Kind("BGPSessionState")
    @Plural("bgpsessionstates")
    @JsonDeserialize(using = JsonDeserializer.None.class)
    public static final class BgpSessionStatus extends StatusDigest {}

    /** Returns the namespace/name of the Service that the labels name. */
    static String serviceOf(Map<String, String> labels) {
        return labels.getOrDefault(ServiceL2Status.SERVICE_NAMESPACE_LABEL, "") + "/"
                + labels.getOrDefault(ServiceL2Status.SERVICE_NAME_LABEL, "");
    }

    /** Returns the content of a ServiceL2Status or ServiceBGPStatus, which differ in one list in the status. */
    static Content serviceContent(String node, String service, String listName, List<?> list) {
        String[] parts = service.split("/", 2);
        return new Content(
                Map.of(
                        ServiceL2Status.NODE_LABEL, StatusSynchronizer.nodeLabel(node),
                        ServiceL2Status.SERVICE_NAMESPACE_LABEL, parts[0],
                        ServiceL2Status.SERVICE_NAME_LABEL, parts[1]),
                Map.of(),
                Map.of("node", node, "serviceNamespace", parts[0], "serviceName", parts[1], listName, list));
    }

    @Override
    public void setMetadata(ObjectMeta metadata) {
        metadataChecksum = checksum(
                requireNonNullElse(metadata.getLabels(), Map.of()),
                requireNonNullElse(metadata.getAnnotations(), Map.of()));
        ownersChecksum = checksum(Owners.uids(metadata));
        super.setMetadata(metadata);
    }

    public void setStatus(@Nullable Map<String, Object> status) {
        statusChecksum =
                checksum(canonical(requireNonNullElse(status, Map.of())).toString());
    }

    /** Returns whether the labels, annotations and owners are up to date. Unknown owners match any. */
    boolean hasMetadata(Content content, Owners owners) {
        return metadataChecksum == checksum(content.labels(), content.annotations())
                && (owners.uids().isEmpty() || ownersChecksum == checksum(owners.uids()));
    }

    boolean hasStatus(Content content) {
        return statusChecksum == checksum(canonical(content.status()).toString());
    }

    private static int checksum(Map<String, String> labels, Map<String, String> annotations) {
        List<Map<String, Object>> managed = List.of(canonical(labels), canonical(annotations));
        managed.getFirst().keySet().retainAll(LABEL_KEYS);
        managed.getLast().keySet().retainAll(ANNOTATION_KEYS);
        return checksum(managed.toString());
    }

    /** Sorts the entries and drops the empty ones, which are equivalent to missing ones. */
    private static Map<String, Object> canonical(Map<String, ?> entries) {
        Map<String, Object> sorted = new TreeMap<>(entries);
        sorted.values().removeIf(value -> "".equals(value) || List.of().equals(value));
        return sorted;
    }

    private static int checksum(String text) {
        CRC32 checksum = new CRC32();
        checksum.update(text.getBytes(UTF_8));
        return (int) checksum.getValue();
    }
}
