package dev.metallbj.controller.diagnosis.check;

import dev.metallbj.config.Pool;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.allocator.SuggestedFix;
import dev.metallbj.controller.diagnosis.problem.Cause;
import dev.metallbj.controller.diagnosis.problem.ObjectName;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.problem.ProblemCode;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo.AllocationFailure;
import dev.metallbj.controller.service.request.UnknownAnnotation;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Explains why a Service lacks an IP. */
final class AllocationCauses {
    private static final Pattern SERVICE_NAME = Pattern.compile("([a-z0-9-]+)/([a-z0-9-]+)");

    private AllocationCauses() {}

    /** Returns the cause, if any. {@code processed} is the number of Services that the controller has updated. */
    static Optional<Cause> find(CheckContext context, ServiceInfo service, long processed) {
        if (isProcessed(service)) {
            return service.allocationFailure()
                    .map(shortfall -> explain(context.snapshot, service, shortfall))
                    .map(cause -> withDeletedHolder(context.snapshot, service, cause));
        }
        // While the number changes, the controller is working through a backlog.
        boolean isStalled = context.hasPersisted(List.of(ProblemCode.NOT_ASSIGNED, processed));
        if (!context.hasPersisted(service.key()) || !isStalled) {
            return Optional.empty();
        }
        String logs = context.kubectl(CheckContext.CONTROLLER_LOGS);
        return Optional.of(Cause.error(ProblemCode.NOT_ASSIGNED, "no controller has updated the Service's status")
                .fix("check the Service's Events and the leader's log: " + logs));
    }

    static boolean isProcessed(ServiceInfo service) {
        return service.allocationFailure().isPresent() || !service.addresses().isEmpty();
    }

    private static Cause explain(ClusterSnapshot snapshot, ServiceInfo service, AllocationFailure shortfall) {
        ProblemCode code = switch (shortfall.reason()) {
            case "Exhausted" -> ProblemCode.POOL_EXHAUSTED;
            case "SecondFamilyMissing" -> ProblemCode.SECOND_FAMILY_MISSING;
            case "AddressInUse" -> ProblemCode.ADDRESS_IN_USE;
            case "UnknownPool" -> ProblemCode.REQUESTED_POOL_MISSING;
            case "NotAllowed" -> ProblemCode.REQUEST_NOT_ALLOWED;
            case AllocationFailure.WRITE_REJECTED -> ProblemCode.WRITE_REJECTED;
            case "InvalidConfiguration" -> ProblemCode.CONFIGURATION;
            case "NoPools" -> ProblemCode.NO_POOLS;
            default -> ProblemCode.INVALID_REQUEST;
        };
        Optional<String> fullPool = snapshot.config().pools().stream()
                .filter(pool -> code == ProblemCode.POOL_EXHAUSTED && snapshot.isExhausted(pool))
                .filter(pool -> mayUse(service, shortfall, pool))
                .map(Pool::name)
                .findFirst();
        String pool = fullPool.orElse(shortfall.requestedPool());
        ObjectName about = fullPool.isPresent() ? ObjectName.pool(pool) : ObjectName.service(service.key());
        String message = shortfall.message();
        Optional<SuggestedFix> fix = SuggestedFix.in(message);
        // Several causes share this code, such as autoAssign and serviceAllocation. Their fixes tell them apart.
        String variant = code == ProblemCode.REQUEST_NOT_ALLOWED && fix.isPresent()
                ? fix.get().name()
                : "";
        return Cause.error(
                        code, about, fix.map(known -> known.removeFrom(message)).orElse(message))
                .fix(fix.map(SuggestedFix::sentence).orElse(remedy(code)))
                .withValue(pool)
                .groupedBy(pool.isEmpty() ? variant.toLowerCase(Locale.ROOT) : pool);
    }

    private static boolean mayUse(ServiceInfo service, AllocationFailure shortfall, Pool pool) {
        if (!shortfall.requestedPool().isEmpty()) {
            return pool.name().equals(shortfall.requestedPool());
        }
        String namespace = service.key().namespace();
        return pool.autoAssign()
                && pool.serviceAllocation().stream()
                        .allMatch(rule -> rule.matches(namespace, shortfall.namespaceLabels(), service.labels()));
    }

    private static String remedy(ProblemCode code) {
        return switch (code) {
            case ADDRESS_IN_USE ->
                "request another IP, or share this one by giving both Services the same metallb.io/allow-shared-ip"
                        + " annotation. Alternatively, request another IP for the Service that has this one, which"
                        + " breaks that Service's connections";
            case REQUESTED_POOL_MISSING ->
                "create the pool, or set the annotation metallb.io/address-pool to an existing pool. A Service whose IP is not in that pool gets another one";
            case REQUEST_NOT_ALLOWED -> "request an IP from a pool that this Service may use";
            case WRITE_REJECTED ->
                "check that the admission webhooks respond, and that admission policies and RBAC let the controller patch services/status";
            case CONFIGURATION -> "correct or delete the invalid IPAddressPool";
            case NO_POOLS -> "create an IPAddressPool";
            case INVALID_REQUEST -> "correct the Service";
            default -> "add addresses to a pool, or release an assigned IP";
        };
    }

    /** Returns a note if the Service is being deleted. */
    static Optional<Cause> deletion(ServiceInfo service) {
        if (service.awaitedFinalizers().isEmpty()) {
            return Optional.empty();
        }
        ServiceKey key = service.key();
        String text = key + " is being deleted, but " + (service.addresses().isEmpty() ? "" : "keeps its IP while it ")
                + "waits for " + Phrases.objects("finalizer", service.awaitedFinalizers().stream());
        String finalizers = String.join(",", service.awaitedFinalizers());
        return Optional.of(Cause.note(ProblemCode.ADDRESS_IN_USE, ObjectName.service(key), text)
                .fix(
                        "if the controller that added a finalizer no longer runs, remove it from metadata.finalizers, which releases the IP: `kubectl -n "
                                + key.namespace() + " edit service " + key.name() + "`")
                .withValue(finalizers)
                .groupedBy("deleted/" + finalizers));
    }

    /** Replaces the advice to share an IP, if all other Services that the conflict names are being deleted. */
    private static Cause withDeletedHolder(ClusterSnapshot snapshot, ServiceInfo service, Cause cause) {
        if (cause.code() != ProblemCode.ADDRESS_IN_USE) {
            return cause;
        }
        List<Optional<Cause>> deletions = SERVICE_NAME
                .matcher(cause.text())
                .results()
                .map(name -> new ServiceKey(name.group(1), name.group(2)))
                .filter(key -> !key.equals(service.key()))
                .flatMap(key -> snapshot.service(key).stream())
                .map(AllocationCauses::deletion)
                .toList();
        if (deletions.isEmpty() || deletions.contains(Optional.empty())) {
            return cause;
        }
        Cause holder = deletions.getFirst().orElseThrow();
        return Cause.error(cause.code(), cause.about(), "the requested IP is in use. " + holder.text())
                .fix(holder.remedy())
                .groupedBy("waiting/" + holder.value());
    }

    static Cause unknownAnnotation(ServiceInfo service, String key) {
        ObjectName about = ObjectName.service(service.key());
        Cause cause = Cause.warning(ProblemCode.UNKNOWN_ANNOTATION, about, UnknownAnnotation.message(key));
        return cause.fix("remove the annotation, or correct it. A corrected request can change the Service's IP")
                .withValue(key)
                .groupedBy(key);
    }
}
