package dev.metallbj.crd.bgp;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.metallbj.crd.MetallbResource;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;
import org.jspecify.annotations.Nullable;

/**
 * The BGPSessionState custom resource, in which a speaker reports one session. The schema is that of frr-k8s, so
 * additional data is stored in annotations.
 */
@JsonClassDescription("Reports the state of the BGP session between one node and one router. Written by the speaker on"
        + " that node.")
@Group("frrk8s.metallb.io")
@Version(MetallbResource.VERSION)
@Plural("bgpsessionstates")
@Singular("bgpsessionstate")
@AdditionalPrinterColumn(name = "Node", jsonPath = ".status.node")
@AdditionalPrinterColumn(name = "Peer", jsonPath = ".status.peer")
@AdditionalPrinterColumn(name = "VRF", jsonPath = ".status.vrf")
@AdditionalPrinterColumn(name = "BGP", jsonPath = ".status.bgpStatus")
@AdditionalPrinterColumn(name = "BFD", jsonPath = ".status.bfdStatus")
@AdditionalPrinterColumn(name = "Reason", jsonPath = ".metadata.annotations.metallb\\.io/reason")
public final class BGPSessionState extends MetallbResource {
    /** The label that holds the node's name. */
    public static final String NODE_LABEL = "frrk8s.metallb.io/node";

    /** The label that holds the router, in the same form as the status. */
    public static final String PEER_LABEL = "frrk8s.metallb.io/peer";

    /** The label that holds the VRF. It is empty for the default VRF. */
    public static final String VRF_LABEL = "frrk8s.metallb.io/vrf";

    /** The annotation that holds the BGPPeer's name. */
    public static final String PEER_ANNOTATION = "metallb.io/peer";

    /** The annotation that holds the number of routes sent. */
    public static final String ROUTES_ANNOTATION = "metallb.io/routes";

    /** The annotation that holds the time at which the session last came up or went down, in RFC 3339 format. */
    public static final String SINCE_ANNOTATION = "metallb.io/since";

    /**
     * The annotation that explains why the session is down and suggests a fix. It is absent while the session is up.
     */
    public static final String REASON_ANNOTATION = "metallb.io/reason";

    private @Nullable Status status;

    /** Returns the status, or null if it has not been written yet. */
    @JsonPropertyDescription("The state of the session.")
    public @Nullable Status getStatus() {
        return status;
    }

    public void setStatus(@Nullable Status status) {
        this.status = status;
    }

    /** The state of the session. An omitted string is empty. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Status(
            @JsonPropertyDescription("The node's name.") String node,

            @JsonPropertyDescription("The router: an IPv4 address, an expanded IPv6 address with hyphens instead of"
                    + " colons, or the interface of an unnumbered session.")
            String peer,

            @JsonPropertyDescription("The VRF name. Empty means the default VRF.")
            String vrf,

            @JsonPropertyDescription("The BGP state: Idle, Connect, Active, OpenSent, OpenConfirm or Established.")
            String bgpStatus,

            @JsonPropertyDescription("The BFD state: Up, Down, or N/A if the peer has no BFDProfile.")
            String bfdStatus) {
        public Status {
            node = requireNonNullElse(node, "");
            peer = requireNonNullElse(peer, "");
            vrf = requireNonNullElse(vrf, "");
            bgpStatus = requireNonNullElse(bgpStatus, "");
            bfdStatus = requireNonNullElse(bfdStatus, "");
        }
    }
}
