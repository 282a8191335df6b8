package dev.metallbj.crd.bgp;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.metallbj.crd.MetallbResource;
import dev.metallbj.crd.Selector;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The BGPAdvertisement custom resource. {@link dev.metallbj.config.bgp.Advertisement} is its validated form. */
@JsonClassDescription(
        "Announces the IPs of pools with BGP, and selects the nodes, routers and Services to which that" + " applies.")
@Group(MetallbResource.GROUP)
@Version(MetallbResource.VERSION)
@Plural("bgpadvertisements")
@Singular("bgpadvertisement")
@AdditionalPrinterColumn(name = "IPAddressPools", jsonPath = ".spec.ipAddressPools")
@AdditionalPrinterColumn(name = "IPAddressPool Selectors", jsonPath = ".spec.ipAddressPoolSelectors")
@AdditionalPrinterColumn(name = "Peers", jsonPath = ".spec.peers")
@AdditionalPrinterColumn(name = "Node Selectors", jsonPath = ".spec.nodeSelectors", priority = 10)
public final class BGPAdvertisement extends BgpResource<BGPAdvertisement.Spec> {
    public BGPAdvertisement() {
        super(Spec.class);
    }

    @JsonPropertyDescription("Selects what to announce, from which nodes and to which routers. If omitted, every node"
            + " announces every pool to every router.")
    public Spec getSpec() {
        return spec();
    }

    /** The unvalidated spec. An empty list imposes no restriction. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    @ValidationRule(
            value = "!has(self.serviceSelectors) || size(self.serviceSelectors) == 0"
                    + " || (self.aggregationLength == 32 && self.aggregationLengthV6 == 128)",
            message = "serviceSelectors need aggregationLength 32 and aggregationLengthV6 128")
    public record Spec(
            @JsonPropertyDescription("Names of the IPAddressPools to announce, in addition to those that match"
                    + " ipAddressPoolSelectors. If both fields are empty, all pools are announced.")
            List<String> ipAddressPools,

            @JsonPropertyDescription(
                    "Label selectors for the IPAddressPools to announce. A pool must match at least one" + " selector.")
            List<Selector> ipAddressPoolSelectors,

            @JsonPropertyDescription("Label selectors for the nodes that announce. A node must match at least one"
                    + " selector. If empty, all nodes match.")
            List<Selector> nodeSelectors,

            @JsonPropertyDescription("Label selectors for the Services to announce. A Service must match at least one"
                    + " selector. If empty, all Services match. Cannot be combined with aggregation.")
            List<Selector> serviceSelectors,

            @JsonPropertyDescription("Names of the BGPPeers to announce to. If empty, all peers are used.")
            List<String> peers,

            @JsonPropertyDescription("Prefix length of IPv4 routes. Must be at least the prefix length of the largest"
                    + " block in each pool entry.")
            @Default("32")
            @Min(1)
            @Max(32)
            @Nullable
            Long aggregationLength,

            @JsonPropertyDescription("Prefix length of IPv6 routes. Must be at least the prefix length of the largest"
                    + " block in each pool entry.")
            @Default("128")
            @Min(0)
            @Max(128)
            @Nullable
            Long aggregationLengthV6,

            @JsonPropertyDescription(
                    "The BGP local preference, sent only to iBGP peers. Routers prefer higher values. If"
                            + " omitted or 0, 100 is sent.")
            @Min(0)
            @Max(FieldValidator.MAX_UINT32)
            @Nullable
            Long localPref,

            @JsonPropertyDescription("The number of additional copies of the session's local ASN in the AS path."
                    + " Routers prefer shorter paths. Applies only to eBGP peers, because an iBGP peer would drop"
                    + " the route as a loop.")
            @Min(1)
            @Max(BgpAdvertisementReader.MAX_AS_PATH_PREPEND)
            @Nullable
            Long asPathPrepend,

            @JsonPropertyDescription("Communities to attach to the routes. Each is a value such as 64512:100 or"
                    + " large:64512:1:2, a name defined in a Community, or one of no-export, no-advertise,"
                    + " no-peer, blackhole and graceful-shutdown.")
            List<String> communities) {}
}
