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

/** Written by a speaker: the state of one session. The kind is frr-k8s's; what its schema has no field for stands in annotations. */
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
    /** Label with the node's name. */
    public static final String NODE_LABEL = "frrk8s.metallb.io/node";

    /** Label with the router, as in the status. */
    public static final String PEER_LABEL = "frrk8s.metallb.io/peer";

    /** Label with the VRF; empty for the default one. */
    public static final String VRF_LABEL = "frrk8s.metallb.io/vrf";

    /** The BGPPeer's name. */
    public static final String PEER_ANNOTATION = "metallb.io/peer";

    /** The number of routes sent. */
    public static final String ROUTES_ANNOTATION = "metallb.io/routes";

    /** When the session last came up or went down, RFC 3339. */
    public static final String SINCE_ANNOTATION = "metallb.io/since";

    /** Why the session is down and what to change; absent when it is up. */
    public static final String REASON_ANNOTATION = "metallb.io/reason";

    private @Nullable Status status;

    /** Null between the creation of the object and the first write of its status. */
    @JsonPropertyDescription("The state of the session.")
    public @Nullable Status getStatus() {
        return status;
    }

    public void setStatus(@Nullable Status status) {
        this.status = status;
    }

    /** A text that is left out is empty. */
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
