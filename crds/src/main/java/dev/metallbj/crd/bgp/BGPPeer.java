package dev.metallbj.crd.bgp;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.metallbj.config.Blanks;
import dev.metallbj.crd.MetallbResource;
import dev.metallbj.crd.Selector;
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

/** A router as the user wrote it; {@link dev.metallbj.config.bgp.Peer} is the checked form. */
@JsonClassDescription("A router that the nodes announce addresses to by BGP.")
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

    @JsonPropertyDescription("The router, and how the nodes talk to it.")
    public Spec getSpec() {
        return spec();
    }

    /** The Secret that holds the password, if one is named. */
    public Optional<String> secretName() {
        return Optional.ofNullable(spec().passwordSecret())
                .map(secret -> Blanks.trim(secret.name()))
                .filter(name -> !name.isEmpty());
    }

    /** The BFDProfile, if one is named. */
    public Optional<String> profileName() {
        return Optional.of(Blanks.trim(spec().bfdProfile())).filter(name -> !name.isEmpty());
    }

    /** What the user wants; a text that is left out is empty. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Spec(
            @JsonPropertyDescription("The AS number of the nodes; not 0.")
            @Required
            @Min(0)
            @Max(Fields.MAX_UINT32)
            @Nullable
            Long myASN,

            @JsonPropertyDescription("The AS number of the router. Set either this or dynamicASN.")
            @Min(0)
            @Max(Fields.MAX_UINT32)
            @Nullable
            Long peerASN,

            @JsonPropertyDescription(
                    "Takes the AS number from the router: internal accepts that of the nodes, external any" + " other.")
            String dynamicASN,

            @JsonPropertyDescription("Shown to this router instead of myASN, in the session and in the AS path.")
            @Min(1)
            @Max(Fields.MAX_UINT32)
            @Nullable
            Long localASN,

            @JsonPropertyDescription("The router's IPv4 or IPv6 address. Set either this or interface.")
            String peerAddress,

            @JsonPropertyDescription(
                    "The node's interface for an unnumbered session. The router is found by its router "
                            + "advertisements.")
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
                    "Silence after which the session ends: 3s to 65535s, or 0s for never. Without it three"
                            + " times keepaliveTime, or 90s.")
            String holdTime,

            @JsonPropertyDescription("Time between two keepalives, at most holdTime. Without it a third of holdTime.")
            String keepaliveTime,

            @JsonPropertyDescription("The longest pause between two attempts to connect: whole seconds, 1s to 65535s. "
                    + "Without it 30s.")
            @ValidationRule(
                    value = "duration(self).getSeconds() >= 1 && duration(self).getSeconds() <= 65535"
                            + " && duration(self).getMilliseconds() % 1000 == 0",
                    message = "connectTime must be whole seconds, 1s to 65535s")
            String connectTime,

            @JsonPropertyDescription("The BGP identifier of the nodes, an IPv4 address. Without it each node takes an "
                    + "address of its own.")
            String routerID,

            @JsonPropertyDescription(
                    "Nodes that connect to this router, by their labels. One matching selector is enough; "
                            + "none means every node.")
            List<Selector> nodeSelectors,

            @JsonPropertyDescription(
                    "The password for TCP MD5, at most 80 bytes. Whoever may read this object sees it; "
                            + "prefer passwordSecret.")
            String password,

            @JsonPropertyDescription(
                    "A Secret of type kubernetes.io/basic-auth with the key password, instead of the field"
                            + " password.")
            @Nullable
            SecretName passwordSecret,

            @JsonPropertyDescription("Name of a BFDProfile. Without it the session has no BFD.")
            String bfdProfile,

            @JsonPropertyDescription(
                    "Asks the router to keep the routes while a speaker restarts. Cannot be changed once "
                            + "it is set.")
            @ValidationRule(
                    value = "self == oldSelf",
                    message = "enableGracefulRestart cannot be changed; delete the BGPPeer and create it again")
            boolean enableGracefulRestart,

            @JsonPropertyDescription("The router is in another AS and more than one hop away. Selects multi-hop BFD.")
            boolean ebgpMultiHop,

            @JsonPropertyDescription("The node's VRF device that the session and BFD use.")
            String vrf,

            @JsonPropertyDescription(
                    "Sends IPv4 and IPv6 routes on this session. Otherwise only those of the family of "
                            + "peerAddress.")
            @Default("false")
            boolean dualStackAddressFamily,

            @JsonPropertyDescription("Deprecated and without effect; see dualStackAddressFamily.") @Default("false")
            boolean disableMP) {
        /** Without the password. */
        @Override
        public String toString() {
            return "router " + peerAddress + link;
        }
    }

    /** Where the password is. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record SecretName(
            @JsonPropertyDescription("The Secret's name.") String name,

            @JsonPropertyDescription("Not used: the Secret must be in the namespace of the BGPPeer.")
            String namespace) {}
}
