package dev.metallbj.controller.status.check;

import dev.metallbj.config.Pool;
import dev.metallbj.controller.service.request.UnknownAnnotation;
import dev.metallbj.controller.status.problem.Cause;
import dev.metallbj.controller.status.problem.ObjectName;
import dev.metallbj.controller.status.problem.ProblemCode;
import dev.metallbj.controller.status.snapshot.EventInfo;
import dev.metallbj.controller.status.snapshot.ServiceInfo;
import dev.metallbj.controller.status.snapshot.ServiceInfo.Shortfall;
import java.time.Instant;
import java.util.Optional;

/** Explains why a Service lacks an IP, from the condition that the controller wrote. */
final class AllocationCauses {
    private AllocationCauses() {}

    static Optional<Cause> find(CheckContext context, ServiceInfo service) {
        if (!service.addresses().isEmpty()) {
            return service.shortfall().map(shortfall -> fromCondition(context, service, shortfall));
        }
        Instant lastWrite = service.shortfall().map(Shortfall::since).orElse(service.created());
        EventInfo rejection =
                context.snapshot.onDemand().rejectedWrites().get(service.key().toString());
        if (rejection != null && !rejection.time().isBefore(lastWrite)) {
            return Optional.of(Cause.error(
                            ProblemCode.WRITE_REJECTED,
                            ObjectName.service(service.key()),
                            rejection.message(),
                            "change the admission policy or the RBAC role so that the controller can patch services/status")
                    .groupedBy(""));
        }
        if (service.shortfall().isPresent()) {
            return Optional.of(
                    fromCondition(context, service, service.shortfall().get()));
        }
        return context.hasPersisted(service.key())
                ? Optional.of(Cause.error(
                        ProblemCode.NOT_ASSIGNED,
                        ObjectName.CLUSTER,
                        "no controller has updated the Service's status",
                        "check the Service's Events and the leader's log: "
                                + context.kubectl("logs -l app.kubernetes.io/component=controller --tail=50")))
                : Optional.empty();
    }

    private static Cause fromCondition(CheckContext context, ServiceInfo service, Shortfall shortfall) {
        ProblemCode code = switch (shortfall.reason()) {
            case "Exhausted" -> ProblemCode.POOL_EXHAUSTED;
            case "SecondFamilyMissing" -> ProblemCode.SECOND_FAMILY_MISSING;
            case "AddressInUse" -> ProblemCode.ADDRESS_IN_USE;
            case "UnknownPool" -> ProblemCode.REQUESTED_POOL_MISSING;
            case "NotAllowed" -> ProblemCode.REQUEST_NOT_ALLOWED;
            case "NoPools" -> ProblemCode.NO_POOLS;
            default -> ProblemCode.INVALID_REQUEST;
        };
        // If the condition's message has several sentences, the last one is the fix.
        String message = shortfall.message();
        int end = message.lastIndexOf(". ");
        Optional<String> fullPool = code != ProblemCode.POOL_EXHAUSTED
                ? Optional.empty()
                : context.snapshot.config().pools().stream()
                        .filter(context.snapshot::isExhausted)
                        .map(Pool::name)
                        .filter(name -> message.contains('"' + name + '"'))
                        .findFirst();
        String pool = fullPool.orElse(shortfall.requestedPool());
        return Cause.error(
                        code,
                        fullPool.map(ObjectName::pool).orElseGet(() -> ObjectName.service(service.key())),
                        end < 0 ? message : message.substring(0, end),
                        end < 0 ? remedy(code) : message.substring(end + 2))
                .withValue(pool)
                .groupedBy(pool);
    }

    private static String remedy(ProblemCode code) {
        return switch (code) {
            case ADDRESS_IN_USE ->
                "request another IP, or give both Services the same metallb.io/allow-shared-ip annotation";
            case REQUESTED_POOL_MISSING -> "set the annotation metallb.io/address-pool to an existing pool";
            case REQUEST_NOT_ALLOWED -> "request an IP from a pool that this Service may use";
            case NO_POOLS -> "create an IPAddressPool";
            case INVALID_REQUEST -> "correct the Service";
            default -> "add addresses to a pool, or release an assigned IP";
        };
    }

    static Cause unknownAnnotation(ServiceInfo service, String key) {
        return Cause.warning(
                        ProblemCode.UNKNOWN_ANNOTATION,
                        ObjectName.service(service.key()),
                        UnknownAnnotation.message(key),
                        "correct or remove the annotation")
                .withValue(key)
                .groupedBy(key);
    }
}
