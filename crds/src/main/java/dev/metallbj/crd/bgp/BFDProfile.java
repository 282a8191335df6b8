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

/** Timers of BFD as the user wrote them; {@link dev.metallbj.config.bgp.BfdProfile} is the checked form. */
@JsonClassDescription(
        "Timers for BFD, which finds a dead path between node and router sooner than BGP does." + " BGPPeers name it.")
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

    @JsonPropertyDescription("The timers.")
    public Spec getSpec() {
        return spec();
    }

    /** What the user wants. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Spec(
            @JsonPropertyDescription("The shortest time between the router's packets, in milliseconds. Without it 300.")
            @Min(10)
            @Max(60_000)
            @Nullable
            Long receiveInterval,

            @JsonPropertyDescription("The shortest time between the node's packets, in milliseconds. Without it 300.")
            @Min(10)
            @Max(60_000)
            @Nullable
            Long transmitInterval,

            @JsonPropertyDescription(
                    "Packets missed in a row after which the router takes the node for dead. Without it 3.")
            @Min(2)
            @Max(255)
            @Nullable
            Long detectMultiplier,

            @JsonPropertyDescription(
                    "Accepted, but no echo packets are sent. Not for a peer that gets a pool with IPv6 " + "addresses.")
            boolean echoMode,

            @JsonPropertyDescription("Accepted, and without effect.") @Min(10) @Max(60_000) @Nullable
            Long echoInterval,

            @JsonPropertyDescription("The node sends nothing before the router has.")
            boolean passiveMode,

            @JsonPropertyDescription("The lowest TTL that is accepted in a multi-hop session. Without it 254.")
            @Min(1)
            @Max(254)
            @Nullable
            Long minimumTtl) {}
}
