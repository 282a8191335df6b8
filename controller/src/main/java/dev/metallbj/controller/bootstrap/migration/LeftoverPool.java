package dev.metallbj.controller.bootstrap.migration;

import dev.metallbj.config.InvalidTextException;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpRange;
import dev.metallbj.config.address.AddressEntry;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.runtime.kubernetes.DirectRequests;
import dev.metallbj.runtime.kubernetes.Failure;
import dev.metallbj.runtime.kubernetes.events.ObjectRef;
import dev.metallbj.runtime.kubernetes.model.Service;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * A pool of the kind AddressPool, which MetalLB 0.13 reads and this project does not.
 *
 * @param isInUse whether a Service has one of its IPs that no IPAddressPool contains
 */
public record LeftoverPool(ObjectRef pool, boolean isInUse) {
    /** The suggested fix. */
    public static final String FIX =
            "replace it with an IPAddressPool and an advertisement that have the same addresses";

    /** Differs from the page size of the Service cache, which recognizes its own lists by that. */
    private static final long PAGE_SIZE = 250;

    /**
     * Lists the AddressPools of a namespace. There are none if the kind does not exist or RBAC denies the request.
     * Services are listed only if there are any.
     *
     * @param lbClass the class of the Services that the controller handles
     * @throws KubernetesClientException if a request fails for another reason
     */
    public static List<LeftoverPool> find(KubernetesClient client, String namespace, String lbClass) {
        List<AddressPool> pools = list(client, namespace);
        if (pools.isEmpty()) {
            return List.of();
        }
        List<IpRange> current =
                ranges(client.resources(IPAddressPool.class).inNamespace(namespace).list().getItems().stream()
                        .flatMap(pool -> pool.getSpec().addresses().stream())
                        .toList());
        List<IpAddress> stranded = assignedIps(client, lbClass).stream()
                .filter(ip -> current.stream().noneMatch(range -> range.contains(ip)))
                .toList();
        return pools.stream()
                .map(pool -> new LeftoverPool(
                        ObjectRef.of(pool),
                        ranges(pool.addresses()).stream()
                                .anyMatch(range -> stranded.stream().anyMatch(range::contains))))
                .toList();
    }

    public String name() {
        return pool.name();
    }

    /** Describes the consequence, without the fix. */
    public String message() {
        return "AddressPool \"" + pool.name() + "\" has no effect, because metallb-java does not read this kind"
                + (isInUse
                        ? ". Its IPs are not announced, and the controller assigns no IPs, so that Services keep them"
                        : "");
    }

    private static List<AddressPool> list(KubernetesClient client, String namespace) {
        String path = DirectRequests.path(AddressPool.class, namespace);
        try {
            return DirectRequests.get(client, path, AddressPool.Items.class).items();
        } catch (KubernetesClientException e) {
            if (Failure.of(e) == Failure.GONE || Failure.of(e) == Failure.FORBIDDEN) {
                return List.of();
            }
            throw e;
        }
    }

    private static List<IpAddress> assignedIps(KubernetesClient client, String lbClass) {
        List<IpAddress> ips = new ArrayList<>();
        ListOptions options = new ListOptionsBuilder().withLimit(PAGE_SIZE).build();
        do {
            KubernetesResourceList<Service> page =
                    client.resources(Service.class).inAnyNamespace().list(options);
            page.getItems().stream()
                    .filter(service -> service.getSpec().loadBalancerClass().equals(lbClass))
                    .flatMap(service -> service.getStatus().loadBalancer().ingress().stream())
                    .forEach(ingress -> IpAddress.tryParse(ingress.ip()).ifPresent(ips::add));
            options.setContinue(Objects.requireNonNullElse(page.getMetadata().getContinue(), ""));
        } while (!options.getContinue().isEmpty());
        return ips;
    }

    private static List<IpRange> ranges(List<String> entries) {
        List<IpRange> ranges = new ArrayList<>();
        for (String entry : entries) {
            try {
                ranges.add(AddressEntry.parse(entry));
            } catch (InvalidTextException _) {
                // An invalid entry contains no IPs.
            }
        }
        return ranges;
    }
}
