package dev.metallbj.controller.webhook.admission;

import dev.metallbj.config.ConfigProblem;
import dev.metallbj.controller.webhook.UnavailableException;
import dev.metallbj.controller.webhook.admission.AdmissionRequest.Operation;
import dev.metallbj.crd.ConfigParser;
import dev.metallbj.crd.ConfigWarnings;
import dev.metallbj.crd.L2Advertisement;
import java.util.List;

/**
 * Validates L2Advertisements (behaviour 1.2). Other objects are read only for warnings, so an unavailable API server
 * never causes a denial.
 *
 * @param namespace the controller's namespace
 */
record AdvertisementValidator(String namespace, StoredObjects stored) implements Validator<L2Advertisement.Spec> {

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
            return ConfigWarnings.of(advertisement, stored.pools(), others);
        } catch (UnavailableException e) {
            return List.of(advertisement.describe() + " was not validated against other objects: " + e.explanation());
        }
    }
}
