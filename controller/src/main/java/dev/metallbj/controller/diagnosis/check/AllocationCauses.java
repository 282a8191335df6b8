package dev.metallbj.controller.diagnosis.check;

import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.controller.allocator.FailureMessages;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.allocator.SuggestedFix;
import dev.metallbj.controller.diagnosis.problem.Cause;
import dev.metallbj.controller.diagnosis.problem.ObjectName;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.problem.ProblemCode;
import dev.metallbj.controller.diagnosis.problem.SuggestedCommand;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo.AllocationFailure;
import dev.metallbj.controller.service.request.ServiceAnnotations;
import dev.metallbj.controller.service.request.UnknownAnnotation;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Explains why a Service lacks an IP. */
final class AllocationCauses {
    private static final Pattern SERVICE_NAME = Pattern.compile("([a-z0-9-]+)/([a-z0-9-]+)");
    private static final String MOVE_HOLDER = " Alternatively, request another IP for the Service that has this one,"
            + " which breaks that Service's connections";

    private AllocationCauses() {}

    /** Returns the cause, if any. {@code processed} is the number of Services that the controller has updated. */
    static Optional<Cause> find(CheckContext context, ServiceInfo service, long processed) {
        if (isProcessed(service)) {
            return service.allocationFailure()
                    .map(shortfall -> explain(context, service, shortfall))
                    .map(cause -> adaptToHolders(context.snapshot, service, cause));
        }
        // While the number changes, the controller is working through a backlog.
        boolean isStalled = context.hasPersisted(List.of(ProblemCode.NOT_ASSIGNED, processed));
        if (!context.hasPersisted(service.key()) || !isStalled) {
            return Optional.empty();
        }
        String logs = context.kubectl(SuggestedCommand.CONTROLLER_LOGS);
        return Optional.of(Cause.error(ProblemCode.NOT_ASSIGNED, "no controller has updated the Service's status")
                .fix("check the Service's Events and the leader's log: " + logs));
    }

    static boolean isProcessed(ServiceInfo service) {
        return service.allocationFailure().isPresent() || !service.addresses().isEmpty();
    }

    private static Cause explain(CheckContext context, ServiceInfo service, AllocationFailure shortfall) {
        ProblemCode code = switch (shortfall.reason()) {
            case "Exhausted" -> ProblemCode.POOL_EXHAUSTED;
            case "SecondFamilyMissing" -> ProblemCode.SECOND_FAMILY_MISSING;
            case "AddressInUse" -> ProblemCode.ADDRESS_IN_USE;
            case "UnknownPool" -> ProblemCode.REQUESTED_POOL_MISSING;
            case "NotAllowed" -> ProblemCode.REQUEST_NOT_ALLOWED;
            case AllocationFailure.WRITE_REJECTED -> ProblemCode.WRITE_REJECTED;
            case "InvalidConfiguration" -> ProblemCode.CONFIGURATION;
            case "LeaderChange" -> ProblemCode.NOT_ASSIGNED;
            case "NoPools" -> ProblemCode.NO_POOLS;
            default -> ProblemCode.INVALID_REQUEST;
        };
        String message = shortfall.message();
        Optional<String> fullPool =
                FailureMessages.findFullPool(message).filter(_ -> code == ProblemCode.POOL_EXHAUSTED);
        String pool = fullPool.orElse(shortfall.requestedPool());
        ObjectName about = fullPool.isPresent() ? ObjectName.pool(pool) : ObjectName.service(service.key());
        Optional<SuggestedFix> fix = SuggestedFix.in(message);
        String text = fix.map(known -> known.removeFrom(message)).orElse(message);
        // The fix for the valid pools would leave the invalid one as it is.
        fix = fix.filter(_ -> code != ProblemCode.CONFIGURATION);
        // A problem shows only one fix, so Services that need different fixes must not be merged.
        String variant = fix.filter(known -> known != SuggestedFix.ADD_ADDRESSES && code != ProblemCode.NO_POOLS)
                .map(known -> known.name().toLowerCase(Locale.ROOT))
                .orElse("");
        String remedy = fix.map(SuggestedFix::sentence).orElse(remedy(context, code, pool));
        return Cause.error(code, about, text)
                .fix(code == ProblemCode.ADDRESS_IN_USE ? remedy + MOVE_HOLDER : remedy)
                .withValue(pool)
                .groupedBy(pool.isEmpty() || variant.isEmpty() ? pool + variant : pool + "/" + variant);
    }

    private static String remedy(CheckContext context, ProblemCode code, String pool) {
        return switch (code) {
            case ADDRESS_IN_USE ->
                "request another IP, or share this one, which needs the same metallb.io/allow-shared-ip annotation, the"
                        + " same externalTrafficPolicy and, with Local, the same selector. Do not change a sharing key"
                        + " that the other Service already has.";
            case REQUESTED_POOL_MISSING ->
                "create the pool in the controller's namespace, or set the annotation metallb.io/address-pool to a pool"
                        + " that this Service may use. A Service whose IP is not in that pool gets a new IP from it";
            case REQUEST_NOT_ALLOWED ->
                "request another IP from "
                        + (pool.isEmpty() ? "a pool that this Service may use" : "the pool in metallb.io/address-pool");
            case WRITE_REJECTED ->
                "check that the admission webhooks respond, and that admission policies and RBAC let the controller patch services/status";
            case CONFIGURATION -> context.invalidPoolFix;
            case NOT_ASSIGNED -> "wait until the controller has taken over";
            case NO_POOLS -> "create an IPAddressPool";
            case INVALID_REQUEST -> "correct the Service's annotation or field that the message names";
            default -> SuggestedFix.ADD_ADDRESSES.sentence();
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
                        "if the controller that added a finalizer no longer runs, remove it from metadata.finalizers, which releases the IP: "
                                + SuggestedCommand.EDIT_SERVICE.format(key.namespace(), key.name()))
                .withValue(finalizers)
                .groupedBy("deleted/" + finalizers));
    }

    /** Replaces the advice to share an IP if the Services that have it are being deleted, or must not share it. */
    private static Cause adaptToHolders(ClusterSnapshot snapshot, ServiceInfo service, Cause cause) {
        if (cause.code() != ProblemCode.ADDRESS_IN_USE) {
            return cause;
        }
        List<ServiceInfo> holders = SERVICE_NAME
                .matcher(cause.text())
                .results()
                .map(name -> new ServiceKey(name.group(1), name.group(2)))
                .filter(key -> !key.equals(service.key()))
                .flatMap(key -> snapshot.service(key).stream())
                .toList();
        if (holders.isEmpty()) {
            return cause;
        }
        List<Optional<Cause>> deletions =
                holders.stream().map(AllocationCauses::deletion).toList();
        if (deletions.contains(Optional.empty())) {
            String pool = holders.getFirst().pool();
            return warnAgainstSharing(snapshot, pool, service.labels(), holders)
                    .map(warning -> cause.fix("request another IP." + MOVE_HOLDER + ". " + warning)
                            .groupedBy(pool + "/service-selectors"))
                    .orElse(cause);
        }
        Cause holder = deletions.getFirst().orElseThrow();
        return Cause.error(cause.code(), cause.about(), "the requested IP is in use. " + holder.text())
                .fix(holder.remedy())
                .groupedBy("waiting/" + holder.value());
    }

    /** Returns a sentence if a sharing key could end the announcement of the new Service or of a holder. */
    static Optional<String> warnAgainstSharing(
            ClusterSnapshot snapshot, String pool, Map<String, String> labels, List<ServiceInfo> holders) {
        List<Layer2Advertisement> selective = snapshot.config().advertisementsOf(pool).stream()
                .filter(advertisement -> !advertisement.serviceSelectors().isEmpty())
                .filter(advertisement -> advertisement.selectsService(labels)
                        || holders.stream().anyMatch(holder -> advertisement.selectsService(holder.labels())))
                .toList();
        return selective.isEmpty()
                ? Optional.empty()
                : Optional.of("Do not share the IP unless you first remove the serviceSelectors of "
                        + Phrases.l2Advertisements(selective)
                        + ": a Service that they select is not announced if it has a sharing key");
    }

    static Cause unknownAnnotation(ServiceInfo service, String key) {
        ObjectName about = ObjectName.service(service.key());
        Cause cause = Cause.warning(ProblemCode.UNKNOWN_ANNOTATION, about, UnknownAnnotation.message(key));
        return cause.fix("remove the annotation, which leaves the Service as it is. " + correction(key))
                .withValue(key)
                .groupedBy(key);
    }

    /** The controller has never checked the annotation's value, which takes effect once the key is correct. */
    private static String correction(String key) {
        return switch (UnknownAnnotation.suggestion(key)) {
            case ServiceAnnotations.ADDRESSES, ServiceAnnotations.POOL ->
                "If you correct it instead, the Service moves to the requested IP or pool as soon as it can, which breaks its connections";
            case ServiceAnnotations.SHARING ->
                "Correct it only if no advertisement selects the Service with serviceSelectors, because a sharing key"
                        + " ends that announcement";
            default ->
                "If you correct it instead, check its value first: it can move the Service to another node or IP";
        };
    }
}
