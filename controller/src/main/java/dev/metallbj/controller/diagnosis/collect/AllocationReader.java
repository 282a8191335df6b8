package dev.metallbj.controller.diagnosis.collect;

import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo.AllocationFailure;
import dev.metallbj.controller.service.request.AssignedCondition;
import dev.metallbj.controller.service.request.RequestedAddresses;
import dev.metallbj.controller.service.request.ServiceAnnotations;
import dev.metallbj.controller.service.request.ServiceViews;
import dev.metallbj.runtime.kubernetes.model.Service;
import java.util.Optional;

/** Reads what a cached Service requests, and what the controller has reported about that. Pure; any thread. */
public final class AllocationReader {
    private AllocationReader() {}

    /** Returns the IPs that the Service requests. */
    public static RequestedAddresses requested(Service service, ServiceAnnotations annotations) {
        // A snapshot may hold 10,000 Services, and most of them need no view.
        return annotations.loadBalancerIps().isEmpty()
                        && service.getSpec().loadBalancerIP().isEmpty()
                ? ServiceInfo.NO_REQUEST
                : RequestedAddresses.of(ServiceViews.of(service));
    }

    /** Returns what the Service lacks or waits for. A Service with IPs can work whatever its condition's status is. */
    public static Optional<AllocationFailure> failure(Service service, ServiceAnnotations annotations) {
        return ServiceViews.condition(service)
                .filter(condition -> !condition.isComplete())
                .map(condition -> new AllocationFailure(
                        condition.reason(),
                        AssignedCondition.withoutConfirmation(condition.message()),
                        annotations.addressPool()));
    }
}
