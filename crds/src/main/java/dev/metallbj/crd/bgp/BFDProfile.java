package dev.metallbj.crd.bgp;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.metallbj.crd.MetallbResource;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;
import org.jspecify.annotations.Nullable;

/** The BFDProfile custom resource. {@link dev.metallbj.config.bgp.BfdProfile} is its validated form. */
@JsonClassDescription("Defines timers for BFD, which detects a failed path between a node and a router sooner than BGP"
        + " does. BGPPeers refer to a profile by name.")
@Group(MetallbResource.GROUP)
@Version(MetallbResource.VERSION)
@Plural("bfdprofiles")
@Singular("bfdprofile")
@AdditionalPrinterColumn(
        name = "Passive Mode",
        jsonPath = ".spec.passiveMode",
        type = AdditionalPrinterColumn.Type.BOOLEAN)
@AdditionalPrinterColumn(
        name = "Transmit Interval",
        jsonPath = ".spec.transmitInterval",
        type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(
        name = "Receive Interval",
        jsonPath = ".spec.receiveInterval",
        type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(
        name = "Multiplier",
        jsonPath = ".spec.detectMultiplier",
        type = AdditionalPrinterColumn.Type.INTEGER)
public final class BFDProfile extends BgpResource<BFDProfile.Spec> {
    public BFDProfile() {
        super(Spec.class);
    }

    @JsonPropertyDescription("The BFD settings.")
    public Spec getSpec() {
        return spec();
    }

    /** The unvalidated spec. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Spec(
            @JsonPropertyDescription(
                    "Minimum interval between packets received from the router, in milliseconds. Defaults" + " to 300.")
            @Min(10)
            @Max(60_000)
            @Nullable
            Long receiveInterval,

            @JsonPropertyDescription(
                    "Minimum interval between packets sent by the node, in milliseconds. Defaults to 300.")
            @Min(10)
            @Max(60_000)
            @Nullable
            Long transmitInterval,

            @JsonPropertyDescription(
                    "Number of consecutive missed packets after which the router considers the node down."
                            + " Defaults to 3.")
            @Min(2)
            @Max(255)
            @Nullable
            Long detectMultiplier,

            @JsonPropertyDescription("Accepted for compatibility; no echo packets are sent. Not allowed for a peer that"
                    + " receives routes from a pool with IPv6 addresses.")
            boolean echoMode,

            @JsonPropertyDescription("Accepted for compatibility; has no effect.") @Min(10) @Max(60_000) @Nullable
            Long echoInterval,

            @JsonPropertyDescription(
                    "If true, the node sends no BFD packets until it has received one from the router.")
            boolean passiveMode,

            @JsonPropertyDescription(
                    "Minimum TTL accepted in a multi-hop session. Defaults to 1, which accepts any TTL.")
            @Min(1)
            @Max(254)
            @Nullable
            Long minimumTtl) {}
}
