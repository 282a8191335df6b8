package dev.metallbj.crd.bgp;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.metallbj.crd.MetallbResource;
import dev.metallbj.crd.Selector;
import dev.metallbj.text.Whitespace;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The BGPPeer custom resource. {@link dev.metallbj.config.bgp.Peer} is its validated form. */
@JsonClassDescription("Defines a router to which the nodes announce IPs with BGP.")
@Group(MetallbResource.GROUP)
@Version("v1beta2")
@Plural("bgppeers")
@Singular("bgppeer")
@AdditionalPrinterColumn(name = "Address", jsonPath = ".spec.peerAddress")
@AdditionalPrinterColumn(name = "ASN", jsonPath = ".spec.peerASN")
@AdditionalPrinterColumn(name = "BFD Profile", jsonPath = ".spec.bfdProfile")
@AdditionalPrinterColumn(name = "Multi Hops", jsonPath = ".spec.ebgpMultiHop")
public final class BGPPeer extends BgpResource<BGPPeer.Spec> {
    public BGPPeer() {
        super(Spec.class);
    }

    @JsonPropertyDescription("The router and the settings of its BGP sessions.")
    public Spec getSpec() {
        return spec();
    }

    /** Returns the name of the Secret that holds the password, if one is set. */
    public Optional<String> secretName() {
        return Optional.ofNullable(spec().passwordSecret())
                .map(secret -> Whitespace.trim(secret.name()))
                .filter(name -> !name.isEmpty());
    }

    /** Returns the name of the BFDProfile, if one is set. */
    public Optional<String> profileName() {
        return Optional.of(Whitespace.trim(spec().bfdProfile())).filter(name -> !name.isEmpty());
    }

    /** The unvalidated spec. An omitted string is empty. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Spec(
            @JsonPropertyDescription("The AS number of the nodes. Must not be 0.")
            @Required
            @Min(0)
            @Max(FieldValidator.MAX_UINT32)
            @Nullable
            Long myASN,

            @JsonPropertyDescription("The AS number of the router. Set either this or dynamicASN.")
            @Min(0)
            @Max(FieldValidator.MAX_UINT32)
            @Nullable
            Long peerASN,

            @JsonPropertyDescription(
                    "Accepts the AS number that the router reports: internal requires the same number as"
                            + " the nodes, and external requires a different one.")
            String dynamicASN,

            @JsonPropertyDescription(
                    "The AS number to present to this router instead of myASN, in the session and in the" + " AS path.")
            @Min(1)
            @Max(FieldValidator.MAX_UINT32)
            @Nullable
            Long localASN,

            @JsonPropertyDescription("The router's IPv4 or IPv6 address. Set either this or interface.")
            String peerAddress,

            @JsonPropertyDescription("The node's interface for an unnumbered session. The speaker discovers the router"
                    + " from its router advertisements.")
            @JsonProperty("interface")
            String link,

            @JsonPropertyDescription("The router's TCP port.")
            @Default("179")
            @Min(1)
            @Max(PeerReader.MAX_PORT)
            @Nullable
            Long peerPort,

            @JsonPropertyDescription("The address to connect from. It must exist on every selected node.")
            String sourceAddress,

            @JsonPropertyDescription(
                    "How long the session stays up without a message from the router: 3s to 65535s, or 0s"
                            + " for no timeout. Defaults to three times keepaliveTime, or to 90s if that is not"
                            + " set.")
            String holdTime,

            @JsonPropertyDescription(
                    "Interval between keepalive messages. Must not exceed holdTime. Defaults to a third"
                            + " of holdTime.")
            String keepaliveTime,

            @JsonPropertyDescription("Maximum interval between connection attempts, in whole seconds from 1s to 65535s."
                    + " Defaults to 30s.")
            @ValidationRule(
                    value = "duration(self).getSeconds() >= 1 && duration(self).getSeconds() <= 65535"
                            + " && duration(self).getMilliseconds() % 1000 == 0",
                    message = "connectTime must be whole seconds, 1s to 65535s")
            String connectTime,

            @JsonPropertyDescription(
                    "The BGP identifier of the nodes, as an IPv4 address. If omitted, each node uses one"
                            + " of its own addresses.")
            String routerID,

            @JsonPropertyDescription("Label selectors for the nodes that connect to this router. A node must match at"
                    + " least one selector. If empty, all nodes match.")
            List<Selector> nodeSelectors,

            @JsonPropertyDescription(
                    "The TCP MD5 password, at most 80 bytes. It is visible to any user who can read this"
                            + " object, so prefer passwordSecret.")
            String password,

            @JsonPropertyDescription("A Secret of type kubernetes.io/basic-auth whose key password holds the TCP MD5"
                    + " password. Cannot be combined with the password field.")
            @Nullable
            SecretName passwordSecret,

            @JsonPropertyDescription("Name of a BFDProfile. If omitted, the session does not use BFD.")
            String bfdProfile,

            @JsonPropertyDescription(
                    "Asks the router to keep the routes while a speaker restarts. Cannot be changed once "
                            + "it is set.")
            @ValidationRule(
                    value = "self == oldSelf",
                    message = "enableGracefulRestart cannot be changed; delete the BGPPeer and create it again")
            boolean enableGracefulRestart,

            @JsonPropertyDescription(
                    "Set to true if the router is in another AS and more than one hop away. Also selects"
                            + " multi-hop BFD.")
            boolean ebgpMultiHop,

            @JsonPropertyDescription(
                    "The node's VRF device that the session and BFD use. If omitted or set to default, they use"
                            + " the default VRF.")
            String vrf,

            @JsonPropertyDescription("If true, the session carries both IPv4 and IPv6 routes. Otherwise it carries only"
                    + " routes in the IP family of peerAddress.")
            @Default("false")
            boolean dualStackAddressFamily,

            @JsonPropertyDescription("If true, the node offers only the IP families that the session carries.")
            @Default("false")
            boolean disableMP) {
        /** Omits the password. */
        @Override
        public String toString() {
            return "router " + peerAddress + link;
        }
    }

    /** A reference to the Secret that holds the password. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record SecretName(
            @JsonPropertyDescription("The Secret's name.") String name,

            @JsonPropertyDescription("Ignored. The Secret must be in the same namespace as the BGPPeer.")
            String namespace) {}
}
