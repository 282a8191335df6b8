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

/** What is announced by BGP, as the user wrote it; {@link dev.metallbj.config.bgp.Advertisement} is the checked form. */
@JsonClassDescription(
        "Announces the addresses of pools by BGP, and selects the nodes, routers and Services " + "for that.")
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

    @JsonPropertyDescription("What to announce, from where and to whom. Without it every node announces every pool "
            + "to every router.")
    public Spec getSpec() {
        return spec();
    }

    /** What the user wants; every list may be empty, which restricts nothing. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    @ValidationRule(
            value = "!has(self.serviceSelectors) || size(self.serviceSelectors) == 0"
                    + " || (self.aggregationLength == 32 && self.aggregationLengthV6 == 128)",
            message = "serviceSelectors need aggregationLength 32 and aggregationLengthV6 128")
    public record Spec(
            @JsonPropertyDescription("Names of the IPAddressPools to announce, in addition to those that match "
                    + "ipAddressPoolSelectors. Without either, all pools.")
            List<String> ipAddressPools,

            @JsonPropertyDescription("IPAddressPools to announce, by their labels. One matching selector is enough.")
            List<Selector> ipAddressPoolSelectors,

            @JsonPropertyDescription(
                    "Nodes that announce, by their labels. One matching selector is enough; none means "
                            + "every node.")
            List<Selector> nodeSelectors,

            @JsonPropertyDescription(
                    "Services to announce, by their labels. One matching selector is enough; none means "
                            + "every Service. Not together with aggregation.")
            List<Selector> serviceSelectors,

            @JsonPropertyDescription("Names of the BGPPeers to announce to. None means all.")
            List<String> peers,

            @JsonPropertyDescription("Prefix length of IPv4 routes. Not shorter than that of the largest block in each "
                    + "entry of the pools.")
            @Default("32")
            @Min(1)
            @Max(32)
            @Nullable
            Long aggregationLength,

            @JsonPropertyDescription("Prefix length of IPv6 routes. Not shorter than that of the largest block in each "
                    + "entry of the pools.")
            @Default("128")
            @Min(0)
            @Max(128)
            @Nullable
            Long aggregationLengthV6,

            @JsonPropertyDescription(
                    "The local preference, sent to iBGP peers only; the higher wins. Without it, or with "
                            + "0, it is 100.")
            @Min(0)
            @Max(Fields.MAX_UINT32)
            @Nullable
            Long localPref,

            @JsonPropertyDescription(
                    "Communities of the routes: 64512:100, large:64512:1:2, a name from a Community, or "
                            + "one of no-export, no-advertise, no-peer, blackhole and graceful-shutdown.")
            List<String> communities) {}
}
