package dev.metallbj.crd;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.metallbj.config.Pool;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The IPAddressPool custom resource (behaviour 1.1 and 4). {@link Pool} is its validated form. */
@JsonClassDescription("Defines IP addresses for Services of type LoadBalancer, and which Services may use them.")
@Group(MetallbResource.GROUP)
@Version(MetallbResource.VERSION)
@Plural("ipaddresspools")
@Singular("ipaddresspool")
@AdditionalPrinterColumn(
        name = "Auto Assign",
        jsonPath = ".spec.autoAssign",
        type = AdditionalPrinterColumn.Type.BOOLEAN)
@AdditionalPrinterColumn(
        name = "Avoid Buggy IPs",
        jsonPath = ".spec.avoidBuggyIPs",
        type = AdditionalPrinterColumn.Type.BOOLEAN)
@AdditionalPrinterColumn(name = "Addresses", jsonPath = ".spec.addresses")
@AdditionalPrinterColumn(name = "Assigned", jsonPath = ".status.assigned", type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(
        name = "Available",
        jsonPath = ".status.available",
        type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(
        name = "Assigned IPv4",
        jsonPath = ".status.assignedIPv4",
        type = AdditionalPrinterColumn.Type.INTEGER,
        priority = 1)
@AdditionalPrinterColumn(
        name = "Available IPv4",
        jsonPath = ".status.availableIPv4",
        type = AdditionalPrinterColumn.Type.INTEGER,
        priority = 1)
@AdditionalPrinterColumn(
        name = "Assigned IPv6",
        jsonPath = ".status.assignedIPv6",
        type = AdditionalPrinterColumn.Type.INTEGER,
        priority = 1)
@AdditionalPrinterColumn(
        name = "Available IPv6",
        jsonPath = ".status.availableIPv6",
        type = AdditionalPrinterColumn.Type.INTEGER,
        priority = 1)
public final class IPAddressPool extends MetallbResource {
    private Spec spec = Spec.EMPTY;
    private @Nullable Status status;

    @Required
    @JsonPropertyDescription("The addresses, and which Services may use them.")
    public Spec getSpec() {
        return spec;
    }

    public void setSpec(@Nullable Spec spec) {
        this.spec = requireNonNullElse(spec, Spec.EMPTY);
    }

    /** Returns the status, or null if the controller has not written it yet. */
    @JsonPropertyDescription("Assigned and available addresses, counted by the controller.")
    public @Nullable Status getStatus() {
        return status;
    }

    public void setStatus(@Nullable Status status) {
        this.status = status;
    }

    /**
     * The unvalidated spec.
     *
     * @param addresses CIDR blocks and ranges; empty only if the API server did not validate the object
     */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Spec(
            @Required
            @Size(min = 1)
            @JsonPropertyDescription("The addresses of this pool. Each entry is a CIDR block such as 192.0.2.0/28 or"
                    + " 2001:db8::/120, or a range such as 192.0.2.10-192.0.2.20. No address may be in two entries or"
                    + " in two pools.")
            List<String> addresses,

            @Default("true")
            @JsonPropertyDescription("Whether the controller automatically assigns IPs from this pool. If false, only"
                    + " Services that request the pool or one of its IPs use it.")
            Boolean autoAssign,

            @Default("false")
            @JsonProperty("avoidBuggyIPs")
            @JsonPropertyDescription(
                    "If true, IPv4 addresses that end in .0 or .255 are never assigned. Some old devices"
                            + " mistake them for network or broadcast addresses.")
            Boolean avoidBuggyIPs,

            @JsonPropertyDescription("Restricts the pool to certain Services and sets its priority. If omitted, every"
                    + " Service may use the pool.")
            @Nullable
            ServiceAllocation serviceAllocation) {
        static final Spec EMPTY = new Spec(List.of(), true, false, null);

        public Spec {
            addresses = requireNonNullElse(addresses, List.of());
            autoAssign = requireNonNullElse(autoAssign, true);
            avoidBuggyIPs = requireNonNullElse(avoidBuggyIPs, false);
        }
    }

    /**
     * The Services that may use the pool, whether automatically or by request.
     *
     * @param priority pools with a lower value are tried first; 0 is tried last
     */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record ServiceAllocation(
            @JsonPropertyDescription(
                    "Pools with a lower value are tried first. Pools with priority 0 or no priority are"
                            + " tried last.")
            Long priority,

            @JsonPropertyDescription(
                    "Names of namespaces whose Services may use the pool, in addition to those that match"
                            + " namespaceSelectors. If both fields are empty, all namespaces may use it.")
            List<String> namespaces,

            @JsonPropertyDescription("Label selectors for namespaces whose Services may use the pool. A namespace must"
                    + " match at least one selector.")
            List<Selector> namespaceSelectors,

            @JsonPropertyDescription("Label selectors for Services that may use the pool. A Service must match at least"
                    + " one selector. If empty, all Services match.")
            List<Selector> serviceSelectors) {
        public ServiceAllocation {
            priority = requireNonNullElse(priority, 0L);
            namespaces = requireNonNullElse(namespaces, List.of());
            namespaceSelectors = requireNonNullElse(namespaceSelectors, List.of());
            serviceSelectors = requireNonNullElse(serviceSelectors, List.of());
        }
    }

    /**
     * The address counts, each capped at 2^63-1. The controller always writes all of them. A count is null if another
     * controller omitted it or a user removed it.
     *
     * @param assigned the total of both families, stored because a printer column cannot add
     */
    @JsonInclude(JsonInclude.Include.ALWAYS)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Status(
            @JsonProperty("assignedIPv4")
            @JsonPropertyDescription("Number of IPv4 addresses assigned to Services.")
            @Nullable
            Long assignedIPv4,

            @JsonProperty("assignedIPv6")
            @JsonPropertyDescription("Number of IPv6 addresses assigned to Services.")
            @Nullable
            Long assignedIPv6,

            @JsonProperty("availableIPv4") @JsonPropertyDescription("Number of free IPv4 addresses.") @Nullable
            Long availableIPv4,

            @JsonProperty("availableIPv6")
            @JsonPropertyDescription("Number of free IPv6 addresses, capped at 9223372036854775807.")
            @Nullable
            Long availableIPv6,

            @JsonPropertyDescription("Total number of IPv4 and IPv6 addresses assigned to Services.") @Nullable
            Long assigned,

            @JsonPropertyDescription("Total number of free IPv4 and IPv6 addresses, capped at 9223372036854775807.")
            @Nullable
            Long available) {
        /** Creates a status and computes its totals. */
        public static Status of(long assignedIPv4, long assignedIPv6, long availableIPv4, long availableIPv6) {
            return new Status(
                    assignedIPv4,
                    assignedIPv6,
                    availableIPv4,
                    availableIPv6,
                    Pool.saturatingAdd(assignedIPv4, assignedIPv6),
                    Pool.saturatingAdd(availableIPv4, availableIPv6));
        }
    }
}
