package dev.metallbj.controller.service;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.config.HomeNode;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.SkippedRules;
import dev.metallbj.controller.VectorFile;
import dev.metallbj.controller.allocator.PoolCounters;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.plan.ServicePlanner;
import dev.metallbj.controller.service.request.ServiceAnnotations;
import dev.metallbj.controller.service.request.ServiceView;
import dev.metallbj.controller.service.request.ServiceViews;
import dev.metallbj.controller.service.write.StatusChange;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.vectors.Vectors;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Compares the statuses, annotations, Events, writes and counters of every step of {@code controller.json}, except for
 * the differences in behaviour 12.
 */
class ControllerVectorsTest {
    private static final SkippedRules SKIPPED = new SkippedRules("controller.json");
    private static final String LOOP =
            "PreferDualStack with one cluster IP and a pool of both families: rest of the case";
    private static final String NO_SECOND =
            "PreferDualStack with one cluster IP: no AdditionalAssignFailed, as nothing is missing";
    private static final String EXHAUSTED = "no available IPs";
    private static final String NIL = "<nil> in a message: must say no available IPs, or name the text in the status";
    private static final String NOT_CONCERNED =
            "a waiting Service is not reconciled when nothing that it waits for changed";
    private static final String REPORTED_LATER = "AdditionalAssignFailed in the pass that assigns, not in the next one";
    private static final String TEXT_WITHOUT_POOL = "no available IPs without the pool: only the prefix is compared";
    private static final String LONGER_MESSAGE =
            "the message names pools and reasons: it must start with MetalLB's message";
    private static final String NO_POOLS = "no pool at all: MetalLB emits no Event, but this controller does";
    private static final String UNKNOWN = "an annotation that does not exist is called unknown, not deprecated";
    private static final String KEPT =
            "a Service keeps or gets back an address that it had, which MetalLB takes away though it is free and allowed: rest of the step";
    private static final String OTHER_CLASS =
            "a Service avoids the IP of a Service of another class, which MetalLB assigns: rest of the step";
    private static final String UNMATCHED =
            "MetalLB assigns on request from a pool whose selectors match no namespace: rest of the case";
    private static final String HEADLESS =
            "a Service without a cluster IP keeps the IP in its status: MetalLB does not count that IP as assigned";
    private static final String PORT_FREED = "a freed port wakes no Service in MetalLB: compared after the next step";
    private static final String INVALID = "MetalLB assigns from the last valid pools: rest of the case";
    private static final String INTERIM =
            "AllocationFailed before a grace period ends or a release is stored: only the last one is compared";
    private static final String REPEATED = "events repeated at every pass";

    /** Surefire does not report a test factory that is aborted, but it does report a skipped class. */
    @BeforeAll
    static void skipWithoutVectors() {
        Vectors.cases("controller.json");
    }

    @TestFactory
    Stream<DynamicTest> controller() {
        return Vectors.cases("controller.json").stream()
                .map(each -> DynamicTest.dynamicTest(each.get("id").asText(), () -> new Run(each).play()));
    }

    @AfterAll
    static void printSkipped() {
        SKIPPED.print();
    }

    private static final class Run {
        private final JsonNode vector;
        private final SimulatedCluster cluster = new SimulatedCluster(true);
        private final FakeServiceStore store = cluster.services;
        private final Map<ServiceKey, Set<String>> previousIps = new HashMap<>();
        private List<Pool> pools = List.of();
        private final boolean hasMessages;
        private final Transitions theirs = new Transitions();
        private final Transitions ours = new Transitions();

        Run(JsonNode vector) {
            this.vector = vector;
            this.hasMessages = vector.findValue("message") != null;
            cluster.lbClass = vector.path("lbClass").asText();
            cluster.stop();
        }

        void play() {
            int number = 0;
            boolean isAhead = false;
            for (JsonNode step : vector.get("steps")) {
                JsonNode expect = step.get("expect");
                if (expect.path("loop").asBoolean()) {
                    SKIPPED.count(LOOP);
                    return;
                }
                if (!isAhead) {
                    cluster.events.clear();
                    cluster.writes.clear();
                }
                Optional<ServiceView> before = view(subject(step));
                play(step);
                String where = vector.get("id").asText() + " step " + number++ + " ("
                        + step.get("op").asText() + ")";
                isAhead = before.filter(edited -> freedAPort(edited, expect.get("services")))
                        .isPresent();
                if (isAhead) {
                    SKIPPED.count(PORT_FREED);
                    continue;
                }
                if (assignsFromUnmatchedPool(expect.get("writes"))) {
                    assertEquals(List.of(), store.ips(key(subject(step))), where);
                    SKIPPED.count(UNMATCHED);
                    return;
                }
                boolean avoids = avoidsOtherClass(key(subject(step)), expect.get("services"));
                if (avoids || keepsMoreThan(expect.get("services"))) {
                    SKIPPED.count(avoids ? OTHER_CLASS : KEPT);
                    resetTo(expect.get("services"));
                    theirs.markEmitted(expect.get("events"));
                    ours.markEmitted(expect.get("events"));
                    continue;
                }
                compareServices(where, expect.get("services"));
                compareCounters(where, expect.path("pools"));
                Set<String> theirWrites = compareWrites(where, expect.get("writes"));
                compareEvents(where, expect.get("events"), theirWrites, subject(step));
                if (expect.has("configError")) {
                    SKIPPED.count(INVALID);
                    return;
                }
            }
        }

        private void play(JsonNode step) {

            cluster.keys().forEach(key -> remember(key, store.ips(key)));
            switch (step.get("op").asText()) {
                case "pools" -> {
                    pools = VectorFile.pools(step).orElse(List.of());
                    cluster.namespaces = VectorFile.namespaces(step);
                    cluster.setPools(VectorFile.poolResources(step).toArray(IPAddressPool[]::new));
                }
                case "apply" -> {
                    JsonNode service = step.get("service");
                    store.apply(
                            VectorFile.service(service),
                            service.has("ingress")
                                    ? VectorFile.texts(service.get("ingress"))
                                    : view(subject(step))
                                            .filter(_ -> service.path("type")
                                                    .asText()
                                                    .equals("LoadBalancer"))
                                            .map(ServiceView::ingress)
                                            .orElse(List.of()));
                }
                case "delete" -> store.delete(key(step.get("key").asText()));
                case "restart" -> {
                    pools = List.of();
                    cluster.stop();
                }
                case "reprocess" -> cluster.reconcileAll();
                default -> throw new IllegalArgumentException(step.toString());
            }
            previousIps.keySet().retainAll(cluster.keys());

            cluster.pass(ServicePlanner.GRACE_PERIOD.multipliedBy(2));
            cluster.writes.forEach(write -> remember(write.service(), write.before()));
        }

        private void remember(ServiceKey key, List<String> ips) {
            previousIps.computeIfAbsent(key, _ -> new HashSet<>()).addAll(ips);
        }

        /** Returns whether the IPs differ only because Services kept a previous IP, which can also displace others. */
        private boolean keepsMoreThan(JsonNode recorded) {
            List<String> taken = cluster.keys().stream()
                    .flatMap(key -> store.ips(key).stream())
                    .toList();
            boolean keeps = false;
            for (ServiceKey key : cluster.keys()) {
                Set<String> own = Set.copyOf(store.ips(key));
                Set<String> other = Set.copyOf(
                        VectorFile.texts(recorded.path(key.toString()).path("ingress")));
                boolean kept = previousIps.getOrDefault(key, Set.of()).stream()
                        .anyMatch(ip -> own.contains(ip) && !other.contains(ip));
                if (!own.equals(other) && !kept && Collections.disjoint(other, taken)) {
                    return false;
                }
                keeps |= kept;
            }
            return keeps;
        }

        private boolean assignsFromUnmatchedPool(JsonNode writes) {
            return pools.stream()
                    .filter(pool -> pool.serviceAllocation()
                            .filter(only -> only.namespaces().isEmpty()
                                    && !only.namespaceSelectors().isEmpty())
                            .filter(only -> cluster.namespaces.values().stream()
                                    .noneMatch(labels ->
                                            LabelSelector.matchesAnyOrEmpty(only.namespaceSelectors(), labels)))
                            .isPresent())
                    .anyMatch(pool -> writes.findValues("ingress").stream()
                            .flatMap(ips -> VectorFile.texts(ips).stream())
                            .map(IpAddress::parse)
                            .anyMatch(pool::contains));
        }

        /** Returns whether MetalLB gave the Service an IP of another class, while this controller gave it another. */
        private boolean avoidsOtherClass(ServiceKey key, JsonNode recorded) {
            List<String> unmanaged = store.all().stream()
                    .filter(other -> !other.getSpec().loadBalancerClass().equals(cluster.lbClass))
                    .flatMap(other -> ServiceViews.ingress(other).stream())
                    .toList();
            List<String> assigned =
                    VectorFile.texts(recorded.path(key.toString()).path("ingress"));
            return !Collections.disjoint(assigned, unmanaged)
                    && store.ips(key).size() == assigned.size()
                    && Collections.disjoint(store.ips(key), unmanaged);
        }

        /** Returns whether an edit of the ports let a Service join the IP that is still pending with MetalLB. */
        private boolean freedAPort(ServiceView before, JsonNode recorded) {
            return !view(before.key().toString()).orElseThrow().ports().containsAll(before.ports())
                    && cluster.keys().stream()
                            .anyMatch(key -> !key.equals(before.key())
                                    && !Collections.disjoint(store.ips(key), before.ingress())
                                    && recorded.path(key.toString())
                                            .path("ingress")
                                            .isEmpty());
        }

        private void resetTo(JsonNode recorded) {
            for (ServiceKey key : cluster.keys()) {
                JsonNode service = recorded.get(key.toString());
                store.setIps(key, VectorFile.texts(service.path("ingress")));
                store.edit(key, VectorFile.labels(service.path("annotations")), Optional.empty(), Optional.empty());
            }
            cluster.restart();
            cluster.run();
        }

        private Optional<ServiceView> view(String service) {
            return store.get(key(service)).map(ServiceViews::of);
        }

        private static ServiceKey key(String text) {
            int slash = text.indexOf('/');
            return new ServiceKey(text.substring(0, slash), text.substring(slash + 1));
        }

        private static String subject(JsonNode step) {
            JsonNode service = step.path("service");
            return service.path("namespace").asText() + "/"
                    + service.path("name").asText();
        }

        private void compareServices(String where, JsonNode services) {
            Map<String, String> expected = new TreeMap<>();
            services.properties()
                    .forEach(each -> expected.put(
                            each.getKey(),
                            VectorFile.texts(each.getValue().get("ingress")) + " "
                                    + VectorFile.labels(each.getValue().path("annotations"))));
            Map<String, String> actual = new TreeMap<>();
            cluster.keys()
                    .forEach(key ->
                            actual.put(key.toString(), store.ips(key) + " " + withoutCopies(store.annotations(key))));
            assertEquals(expected, actual, where);
        }

        /** Removes the annotations that MetalLB does not write. */
        private static Map<String, String> withoutCopies(Map<String, String> annotations) {
            Map<String, String> theirs = new TreeMap<>(annotations);
            theirs.remove(Service.ADDRESS_HISTORY);
            theirs.remove(HomeNode.ANNOTATION);
            return theirs;
        }

        private void compareCounters(String where, JsonNode expected) {
            if (store.all().stream()
                    .map(ServiceViews::of)
                    .anyMatch(service ->
                            !service.ingress().isEmpty() && service.clusterIps().contains("None"))) {
                SKIPPED.count(HEADLESS);
                return;
            }

            for (Pool pool : pools) {
                JsonNode theirs = expected.get(pool.name());
                if (theirs == null) {
                    continue;
                }
                PoolCounters actual = requireNonNull(cluster.loop().counters().get(pool.name()));
                assertEquals(theirs.get("assignedIPv4").asLong(), actual.assignedIpv4(), where);
                assertEquals(theirs.get("assignedIPv6").asLong(), actual.assignedIpv6(), where);
                assertEquals(
                        theirs.get("availableIPv4").asLong() - countIpsOfOtherClass(pool),
                        actual.availableIpv4(),
                        where);
                if (pool.size(IpFamily.IPV6) < 1L << 62) {
                    assertEquals(theirs.get("availableIPv6").asLong(), actual.availableIpv6(), where);
                }
            }
        }

        /** Counts the pool's IPv4 addresses that only Services of another class have. */
        private long countIpsOfOtherClass(Pool pool) {
            Map<Boolean, Set<IpAddress>> byIsManaged = store.all().stream()
                    .map(ServiceViews::of)
                    .filter(ServiceView::isLoadBalancer)
                    .collect(Collectors.partitioningBy(
                            service -> service.loadBalancerClass().equals(cluster.lbClass),
                            Collectors.flatMapping(service -> service.addresses().stream(), Collectors.toSet())));
            long count = byIsManaged.getOrDefault(false, Set.of()).stream()
                    .filter(ip -> ip.isV4() && pool.contains(ip))
                    .filter(ip -> !byIsManaged.getOrDefault(true, Set.of()).contains(ip))
                    .count();
            if (count > 0) {
                SKIPPED.count("MetalLB counts the IP of a Service of another class as available: it is subtracted");
            }
            return count;
        }

        // MetalLB may use two writes instead of one, so only the last write to each Service counts.
        private Set<String> compareWrites(String where, JsonNode writes) {
            Map<String, List<String>> expected = new TreeMap<>();
            writes.forEach(
                    write -> expected.put(write.get("service").asText(), VectorFile.texts(write.get("ingress"))));
            Map<String, List<String>> actual = new TreeMap<>();
            cluster.writes.stream()
                    .filter(StatusChange::movesAddresses)
                    .forEach(change -> actual.put(
                            change.service().toString(), change.write().ingress()));
            assertEquals(expected, actual, where);
            return expected.keySet();
        }

        private void compareEvents(String where, JsonNode events, Set<String> written, String subject) {
            List<String[]> expected = new ArrayList<>();
            for (JsonNode event : events) {
                if (!isAboutSecondFamilyOfOne(event) && !isAboutUnknownAnnotation(event)) {
                    expected.add(new String[] {
                        event.get("service").asText(),
                        event.get("type").asText() + " " + event.get("reason").asText(),
                        event.path("message").asText()
                    });
                }
            }
            List<String[]> actual = new ArrayList<>();
            cluster.events.stream()
                    .filter(each ->
                            !List.of("UnknownAnnotation", "AssignmentDelayed").contains(each.reason())
                                    && !isInterim(each))
                    .forEach(each -> actual.add(
                            new String[] {each.service().toString(), each.type() + " " + each.reason(), each.message()
                            }));
            withoutText(expected, actual);
            withoutNoPools(expected, actual);
            if (!hasMessages) {
                actual.forEach(event -> event[2] = "");
            }
            removeAddedDetails(expected, actual);
            Set<String> fromTheirs = theirs.fresh(expected, written);
            Set<String> fromOurs = ours.fresh(actual, written);
            fromOurs.removeIf(event -> isReportedLater(event, fromTheirs, written));
            fromTheirs.removeIf(event -> isForUnaffectedService(event, fromOurs, subject));
            assertEquals(fromTheirs, fromOurs, where);
        }

        private boolean isInterim(SimulatedCluster.Event event) {
            boolean matches = event.reason().equals("AllocationFailed")
                    && cluster.events.stream()
                            .skip(cluster.events.lastIndexOf(event) + 1L)
                            .anyMatch(later -> later.service().equals(event.service())
                                    && later.reason().equals(event.reason()));
            if (matches) {
                SKIPPED.count(INTERIM);
            }
            return matches;
        }

        // MetalLB reconciles every pending Service after every change, and may then report another reason.
        private boolean isForUnaffectedService(String event, Set<String> fromOurs, String subject) {
            String service = event.substring(0, event.indexOf(' '));
            boolean matches = event.contains(" Warning AllocationFailed ")
                    && !service.equals(subject)
                    && fromOurs.stream().noneMatch(own -> own.startsWith(service + " "))
                    && view(service).map(stored -> stored.ingress().isEmpty()).orElse(false);
            if (matches) {
                SKIPPED.count(NOT_CONCERNED);
            }
            return matches;
        }

        // The recorded MetalLB run does not reconcile again after a write from a pass over all Services.
        private static boolean isReportedLater(String event, Set<String> fromTheirs, Set<String> written) {
            boolean matches = event.contains(" AdditionalAssignFailed ")
                    && written.contains(event.substring(0, event.indexOf(' ')))
                    && !fromTheirs.contains(event);
            if (matches) {
                SKIPPED.count(REPORTED_LATER);
            }
            return matches;
        }

        private boolean isAboutSecondFamilyOfOne(JsonNode event) {

            boolean matches = event.get("reason").asText().equals("AdditionalAssignFailed")
                    && view(event.get("service").asText())
                            .map(service -> service.ipFamilyPolicy().equals("PreferDualStack")
                                    && service.clusterIps().size() == 1)
                            .orElse(false);
            if (matches) {
                SKIPPED.count(NO_SECOND);
            }
            return matches;
        }

        private static boolean isAboutUnknownAnnotation(JsonNode event) {
            String message = event.path("message").asText();
            String key = event.path("annotation").asText(message.substring(message.lastIndexOf(' ') + 1));
            boolean matches = event.get("reason").asText().equals("deprecatedAnnotation")
                    && !ServiceAnnotations.of(Map.of(key, "")).unknown().isEmpty();
            if (matches) {
                SKIPPED.count(UNKNOWN);
            }
            return matches;
        }

        // MetalLB emits no Event for a Service that is pending because there is no pool.
        private void withoutNoPools(List<String[]> expected, List<String[]> actual) {
            if (pools.isEmpty() && expected.stream().noneMatch(event -> event[2].contains(EXHAUSTED))) {
                actual.removeIf(event -> {
                    boolean matches = event[1].equals("Warning AllocationFailed") && event[2].endsWith(EXHAUSTED);
                    if (matches) {
                        SKIPPED.count(NO_POOLS);
                    }
                    return matches;
                });
            }
        }

        private static void removeAddedDetails(List<String[]> expected, List<String[]> actual) {
            for (String[] own : actual) {
                for (String[] theirs : expected) {
                    boolean sameSubject = own[0].equals(theirs[0]) && own[1].equals(theirs[1]);
                    if (sameSubject && !own[2].equals(theirs[2]) && extendsMessage(own[2], theirs[2])) {
                        own[2] = theirs[2];
                        SKIPPED.count(LONGER_MESSAGE);
                    }
                }
            }
        }

        private static boolean extendsMessage(String own, String theirs) {
            return own.startsWith(theirs + ": ") || own.startsWith(theirs + ", which is ignored");
        }

        private static void withoutText(List<String[]> expected, List<String[]> actual) {
            Set<String> unreadable = new HashSet<>();
            for (String[] event : expected) {
                boolean nil = event[2].contains("<nil>");
                if (nil && event[1].endsWith("nolbIPsIPFamily")) {
                    unreadable.add(event[0] + event[1]);
                } else if (nil) {
                    event[2] = event[2].substring(0, event[2].indexOf(": [")) + ": " + EXHAUSTED;
                }
                if (nil) {
                    SKIPPED.count(NIL);
                } else if (event[2].contains(EXHAUSTED)) {
                    SKIPPED.count(TEXT_WITHOUT_POOL);
                }
            }
            for (List<String[]> side : List.of(expected, actual)) {
                for (String[] event : side) {
                    int at = event[2].indexOf(EXHAUSTED);
                    if (unreadable.contains(event[0] + event[1])) {
                        event[2] = "";
                    } else if (at >= 0) {
                        event[2] = event[2].substring(0, at + EXHAUSTED.length());
                    }
                }
            }
        }
    }

    /** Filters out repeated Events, except for Services that were written. */
    private static final class Transitions {
        private final Map<String, String> last = new HashMap<>();

        /** Records these Events as already emitted. */
        void markEmitted(JsonNode events) {
            for (JsonNode event : events) {
                last.put(
                        event.get("service").asText() + " " + event.get("type").asText() + " "
                                + event.get("reason").asText(),
                        event.path("message").asText());
            }
        }

        Set<String> fresh(List<String[]> events, Set<String> written) {
            Set<String> fresh = new TreeSet<>();
            for (String[] event : events) {
                String subject = event[0] + " " + event[1];
                if (written.contains(event[0]) || !event[2].equals(last.get(subject))) {
                    fresh.add(subject + " " + event[2]);
                } else {
                    SKIPPED.count(REPEATED);
                }
                last.put(subject, event[2]);
            }
            return fresh;
        }
    }
}
