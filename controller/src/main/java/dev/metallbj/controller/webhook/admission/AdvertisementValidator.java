package dev.metallbj.controller.webhook.admission;

import dev.metallbj.config.Config;
import dev.metallbj.config.ConfigProblem;
import dev.metallbj.controller.service.request.ServiceAnnotations;
import dev.metallbj.controller.service.request.ServiceView;
import dev.metallbj.controller.service.request.ServiceViews;
import dev.metallbj.controller.webhook.UnavailableException;
import dev.metallbj.controller.webhook.admission.AdmissionRequest.Operation;
import dev.metallbj.crd.ConfigParser;
import dev.metallbj.crd.ConfigWarnings;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.crd.L2Advertisement;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.text.Truncation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Validates L2Advertisements (behaviour 1.2). Other objects are read only for warnings, so an unavailable API server
 * never causes a denial.
 *
 * @param namespace the controller's namespace
 * @param lbClass the value of {@code --lb-class}
 * @param services the cached Services
 */
record AdvertisementValidator(
        String namespace, String lbClass, StoredObjects stored, Supplier<? extends Collection<Service>> services)
        implements Validator<L2Advertisement.Spec> {
    private static final int MAX_NAMED_SERVICES = 5;

    @Override
    public Decision validate(AdmissionRequest<L2Advertisement.Spec> request) {
        if (request.operation() == Operation.DELETE || request.isSpecUnchanged()) {
            return new Decision.Allowed(List.of());
        }
        L2Advertisement advertisement = new L2Advertisement();
        Namespaces.describe(advertisement, request.namespace(), request.object().orElseThrow());
        request.object().flatMap(AdmissionRequest.Item::spec).ifPresent(advertisement::setSpec);
        if (!request.namespace().equals(namespace)) {
            return new Decision.Denied(
                    Namespaces.denialMessage(advertisement.describe(), request.namespace(), namespace));
        }
        List<ConfigProblem> problems = ConfigParser.problems(advertisement);
        return problems.isEmpty()
                ? new Decision.Allowed(warnings(advertisement))
                : new Decision.Denied(ProblemFormatter.message(problems));
    }

    private List<String> warnings(L2Advertisement advertisement) {
        try {
            List<L2Advertisement> others = stored.advertisements().stream()
                    .filter(other -> !other.getMetadata()
                            .getName()
                            .equals(advertisement.getMetadata().getName()))
                    .toList();
            List<IPAddressPool> pools = stored.pools();
            List<String> warnings = new ArrayList<>();
            sharedIpWarning(advertisement, pools).ifPresent(warnings::add);
            warnings.addAll(ConfigWarnings.of(advertisement, pools, others));
            return warnings;
        } catch (UnavailableException e) {
            return List.of(advertisement.describe() + " was not validated against other objects: " + e.explanation());
        }
    }

    /** As in MetalLB, no speaker announces a Service with a sharing key that serviceSelectors match. */
    private Optional<String> sharedIpWarning(L2Advertisement advertisement, List<IPAddressPool> pools) {
        if (advertisement.getSpec().serviceSelectors().isEmpty()) {
            return Optional.empty();
        }
        Config config = ConfigParser.parseUsable(pools, List.of(advertisement), List.of());
        List<String> names = services.get().stream()
                .filter(service -> !ServiceAnnotations.of(service.annotations())
                        .allowSharedIp()
                        .isEmpty())
                .map(ServiceViews::of)
                .filter(service ->
                        service.isLoadBalancer() && service.loadBalancerClass().equals(lbClass))
                .filter(service -> isSelected(service, config))
                .map(service -> service.key().toString())
                .sorted()
                .toList();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(advertisement.describe() + ": spec.serviceSelectors match Services with"
                + " metallb.io/allow-shared-ip, so layer 2 mode does not announce "
                + Truncation.list(names.stream().limit(MAX_NAMED_SERVICES).toList(), names.size(), ", ")
                + "; select shared IPs only with an L2Advertisement that has no serviceSelectors");
    }

    private static boolean isSelected(ServiceView service, Config config) {
        return service.addresses().stream()
                .flatMap(ip -> config.poolOf(ip).stream())
                .flatMap(pool -> config.advertisementsOf(pool.name()).stream())
                .anyMatch(advertisement -> advertisement.selectsService(service.labels()));
    }
}
