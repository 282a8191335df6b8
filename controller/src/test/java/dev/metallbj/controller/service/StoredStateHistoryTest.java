package dev.metallbj.controller.service;

import static dev.metallbj.controller.service.plan.PlanFixtures.onlyOnRequest;
import static dev.metallbj.controller.service.plan.PlanFixtures.pool;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.metallbj.config.HomeNode;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.report.AssignmentReporter;
import dev.metallbj.controller.service.request.ServiceAnnotations;
import dev.metallbj.controller.service.request.ServiceView;
import dev.metallbj.controller.service.request.ServiceViews;
import dev.metallbj.controller.service.write.StatusChange;
import dev.metallbj.runtime.kubernetes.model.Service;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/**
 * Runs the real loop through seeded random histories of pool edits, requests, type changes, exports, restores,
 * overwritten fields and restarts. No Service may get an IP that MetalLB's rules forbid it, except by a restore. No IP or
 * home node may change without a cause, and writes must come to an end. {@code -Dhistories=N} sets the number of seeds.
 */
class StoredStateHistoryTest {
    private static final int HISTORIES = Integer.getInteger("histories", 40);
    private static final int STEPS = 80;
    private static final List<String> POOLS = List.of("lan", "other", "public");
    private static final List<String> POLICIES =
            List.of("SingleStack", "SingleStack", "PreferDualStack", "RequireDualStack");
    private static final String POOL_REQUEST = "metallb.io/address-pool";
    private static final String IP_REQUEST = "metallb.io/loadBalancerIPs";
    private static final Logger REPORTER_LOG = (Logger) LoggerFactory.getLogger(AssignmentReporter.class);

    private int restoredFromReservedPools;
    private int limitedConflicts;

    @BeforeAll
    static void silenceLog() {
        REPORTER_LOG.setLevel(Level.ERROR);
    }

    @AfterAll
    static void restoreLog() {
        REPORTER_LOG.setLevel(null);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void storedStateGrantsNothingMovesNothingAndSettles(boolean annotationCopies) {
        for (long seed = 1; seed <= HISTORIES; seed++) {
            new History(seed, annotationCopies).run();
        }
        assertTrue(limitedConflicts > 0, "no history reached the write limit");
        assertEquals(annotationCopies, restoredFromReservedPools > 0, "restores from a reserved pool");
    }

    /**
     * A Service without its status.
     *
     * @param ips the IPs that it held
     * @param isComplete whether it had all that it requests
     * @param isEdited whether another client had changed the annotation copies, so that they may be outdated
     */
    private record Export(
            ServiceKey key,
            Map<String, String> annotations,
            String type,
            String policy,
            List<String> ips,
            boolean isComplete,
            boolean isEdited) {}

    private final class History {
        private final long seed;
        private final boolean annotationCopies;
        private final Random random;
        private final FakeServiceStore services = new FakeServiceStore();
        private final SimulatedController controller;
        private final Map<String, Pool> pools = new TreeMap<>();
        private final List<Export> exports = new ArrayList<>();
        // The Services that were created from their own export, and have had no IP since.
        private final Map<ServiceKey, Export> restoring = new HashMap<>();
        private final Set<ServiceKey> editedCopies = new HashSet<>();
        // The Services as they were before this step, except those that the step gives a cause to move.
        private final Map<ServiceKey, Service> undisturbed = new HashMap<>();
        private final List<String> steps = new ArrayList<>();
        private Consumer<ServiceKey> otherClient = _ -> {};

        History(long seed, boolean annotationCopies) {
            this.seed = seed;
            this.annotationCopies = annotationCopies;
            this.random = new Random(seed);
            this.controller = new SimulatedController(services, annotationCopies);
        }

        void run() {
            controller.afterEachWrite(change -> {
                assertNewIpsAreAllowed(change);
                otherClient.accept(change.service());
            });
            POOLS.forEach(this::editPool);
            try {
                for (int step = 0; step < STEPS; step++) {
                    undisturbed.clear();
                    keys().forEach(key -> undisturbed.put(key, service(key)));
                    step(new ServiceKey("shop", "s" + random.nextInt(5)));
                    undisturbed.forEach(this::assertNothingMoved);
                    assertSettled();
                }
            } catch (AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage() + "\n" + String.join("\n", steps), e);
            }
        }

        private void step(ServiceKey key) {
            if (services.get(key).isEmpty()) {
                create(key, Map.of(), "LoadBalancer", oneOf(POLICIES));
                return;
            }
            switch (random.nextInt(14)) {
                case 0, 1 -> editPool(oneOf(POOLS));
                case 2, 3, 4 -> editRequest(key);
                case 5 -> editSpec(key);
                case 6 -> exports.add(export(key));
                case 7 -> restoreOrCopy(key);
                case 8 -> restoreCluster();
                case 9, 10 -> overwrite(key);
                case 11 -> {
                    steps.add("restart");
                    controller.restart();
                }
                default -> pass(random.nextInt(40));
            }
        }

        private void editPool(String name) {
            int first = 32 * POOLS.indexOf(name) + (random.nextInt(4) == 0 ? 16 : 0);
            int prefix = random.nextInt(4) == 0 ? 1 : 0;
            String[] ranges = {"192.0.2." + first + "/30", "2001:db8:" + prefix + ":" + POOLS.indexOf(name) + "::/126"};
            boolean autoAssign = random.nextInt(4) < (name.equals("public") ? 1 : 3);
            pools.put(name, autoAssign ? pool(name, ranges) : onlyOnRequest(name, ranges));
            if (random.nextInt(6) == 0) {
                pools.remove(name);
            }
            steps.add(
                    "pool " + name + (pools.containsKey(name) ? " " + List.of(ranges) + " " + autoAssign : " deleted"));
            controller.setPools(List.copyOf(pools.values()));
        }

        private void editRequest(ServiceKey key) {
            Map<String, String> annotations = services.annotations(key);
            annotations.keySet().removeAll(Set.of(POOL_REQUEST, IP_REQUEST));
            switch (random.nextInt(5)) {
                case 0, 1 -> annotations.put(POOL_REQUEST, oneOf(POOLS));
                case 2 -> annotations.put(IP_REQUEST, "192.0.2." + (32 * random.nextInt(3) + random.nextInt(4)));
                default -> {}
            }
            if (annotations.containsKey(POOL_REQUEST) || annotations.containsKey(IP_REQUEST)) {
                undisturbed.remove(key);
            }
            services.annotate(key, annotations);
            changed(key, "request");
        }

        private void editSpec(ServiceKey key) {
            undisturbed.remove(key);
            ServiceView view = view(key);
            if (view.isLoadBalancer() && random.nextBoolean()) {
                services.setSpec(key, "LoadBalancer", oneOf(POLICIES));
            } else {
                services.setSpec(key, view.isLoadBalancer() ? "ClusterIP" : "LoadBalancer", view.ipFamilyPolicy());
            }
            changed(key, "spec");
        }

        private Export export(ServiceKey key) {
            ServiceView view = view(key);
            Export pending = restoring.get(key);
            return new Export(
                    key,
                    services.annotations(key),
                    view.type(),
                    view.ipFamilyPolicy(),
                    pending == null ? view.ingress() : pending.ips(),
                    view.condition().filter(condition -> condition.isComplete()).isPresent(),
                    editedCopies.contains(key));
        }

        /** Replaces the Service with an export, which is a copy if it is that of another Service. */
        private void restoreOrCopy(ServiceKey key) {
            if (!exports.isEmpty()) {
                delete(key);
                createFrom(oneOf(exports), key);
            }
        }

        /** Deletes all Services and pools, and restores them in a random order. */
        private void restoreCluster() {
            pass(30);
            boolean poolsLast = random.nextBoolean();
            // A Service without an IP could take that of a Service that is restored later, unless the pools come last.
            List<Export> backup = keys().stream()
                    .map(this::export)
                    .filter(export -> poolsLast || isRestorable(export))
                    .toList();
            List<Pool> savedPools = List.copyOf(pools.values());
            keys().forEach(this::delete);
            pools.clear();
            controller.setPools(List.of());

            List<Runnable> creations = new ArrayList<>();
            backup.forEach(export -> creations.add(() -> createFrom(export, export.key())));
            if (poolsLast) {
                runInRandomOrder(creations);
                pass(random.nextInt(600));
            }
            savedPools.forEach(pool -> creations.add(() -> {
                steps.add("restore pool " + pool.name());
                pools.put(pool.name(), pool);
                controller.setPools(List.copyOf(pools.values()));
            }));
            runInRandomOrder(creations);
            if (backup.stream().noneMatch(Export::isEdited)) {
                backup.stream()
                        .filter(this::isRestorable)
                        .forEach(export -> assertTrue(
                                services.ips(export.key()).containsAll(export.ips()), () -> "not restored: " + export));
            }
        }

        private boolean isRestorable(Export export) {
            return annotationCopies && export.isComplete() && !export.isEdited();
        }

        private void runInRandomOrder(List<Runnable> actions) {
            Collections.shuffle(actions, random);
            while (!actions.isEmpty()) {
                actions.removeLast().run();
                pass(random.nextInt(4));
            }
        }

        /** Lets another client overwrite stored fields, either once or after each write for five minutes. */
        private void overwrite(ServiceKey key) {
            Consumer<ServiceKey> edit = chooseOverwrite(key);
            boolean persists = random.nextBoolean();
            otherClient = written -> {
                if (persists && written.equals(key)) {
                    edit.accept(key);
                }
            };
            controller.takeEvents();
            edit.accept(key);
            changed(key, persists ? "overwritten persistently" : "overwritten");
            pass(300);
            int writes = services.takeWrites().getOrDefault(key, 0);
            // Each new value is written up to six times at once, and the end of a grace period can bring a second one.
            assertTrue(writes <= (persists ? 2 * 6 + 10 : 3), writes + " writes");
            long conflicts = controller.takeEvents().stream()
                    .filter(event -> event.startsWith("FieldsOverwritten") || event.startsWith("AnotherController"))
                    .count();
            assertTrue(conflicts <= 1, conflicts + " Events");
            limitedConflicts += (int) conflicts;
            otherClient = _ -> {};
            pass(30);
        }

        private Consumer<ServiceKey> chooseOverwrite(ServiceKey key) {
            int kind = random.nextInt(6);
            steps.add("overwrite " + kind);
            if (kind == 0 || kind == 1) {
                undisturbed.remove(key);
                return kind == 0 ? services::removeIps : services::removeStatus;
            }
            if (kind == 2 || kind == 3) {
                return services::removeConditions;
            }
            // The owner applies its manifest or an earlier export, with the current requests.
            Map<String, String> annotations = services.annotations(key);
            List<String> stored =
                    List.of(ServiceAnnotations.ALLOCATED_FROM, HomeNode.ANNOTATION, Service.ADDRESS_HISTORY);
            stored.forEach(annotations::remove);
            editedCopies.add(key);
            exports.stream()
                    .filter(export -> kind == 5 && export.key().equals(key))
                    .findFirst()
                    .ifPresent(export -> {
                        stored.forEach(name -> annotations.compute(
                                name, (_, _) -> export.annotations().get(name)));
                        if (view(key).state().history().isEmpty()) {
                            restoring.put(key, export);
                        }
                    });
            return _ -> services.annotate(key, annotations);
        }

        private void assertNewIpsAreAllowed(StatusChange change) {
            ServiceView view = view(change.service());
            List<String> now = change.write().ingress();
            Optional<Export> restored = Optional.ofNullable(now.isEmpty() ? null : restoring.remove(change.service()));
            List<String> unexplained = new ArrayList<>(now);
            unexplained.removeIf(ip -> change.before().contains(ip) || isAllowedByMetalLb(ip, view));
            if (restored.isPresent()
                    && unexplained.removeIf(ip ->
                            restored.get().ips().contains(ip) || restored.get().isEdited())) {
                restoredFromReservedPools++;
            }
            // MetalLB adds the second IP of a PreferDualStack Service from the pool of the first.
            boolean isSecondFamily = view.ipFamilyPolicy().equals("PreferDualStack")
                    && now.size() == 2
                    && unexplained.size() == 1
                    && poolOf(now.getFirst()).equals(poolOf(now.getLast()));
            assertTrue(unexplained.isEmpty() || isSecondFamily, () -> change.service() + " may not get " + unexplained);
        }

        private boolean isAllowedByMetalLb(String ip, ServiceView view) {
            ServiceAnnotations requests = view.annotations();
            return poolOf(ip)
                    .filter(pool -> !requests.loadBalancerIps().isEmpty()
                            ? requests.loadBalancerIps().equals(ip)
                            : requests.addressPool().isEmpty()
                                    ? pool.autoAssign()
                                    : requests.addressPool().equals(pool.name()))
                    .isPresent();
        }

        private void assertNothingMoved(ServiceKey key, Service before) {
            List<String> ips = ServiceViews.ingress(before);
            boolean lacksFamily = before.getSpec().ipFamilyPolicy().equals("RequireDualStack") && ips.size() == 1;
            // A Service that requests another pool than that of its IPs has them only for a grace period.
            String requested = ServiceViews.of(before).annotations().addressPool();
            Predicate<Pool> isAllowed = pool -> requested.isEmpty() || requested.equals(pool.name());
            if (!ips.isEmpty()
                    && !lacksFamily
                    && ips.stream().allMatch(ip -> poolOf(ip).filter(isAllowed).isPresent())) {
                assertTrue(services.ips(key).containsAll(ips), () -> key + " lost " + ips + ": " + services.ips(key));
                assertEquals(before.home(), service(key).home(), () -> "the home node of " + key);
            }
        }

        private void assertSettled() {
            services.takeWrites();
            Set<String> assigned = new HashSet<>();
            for (ServiceKey key : keys()) {
                controller.changed(key);
                ServiceView view = view(key);
                view.ingress().forEach(ip -> assertTrue(assigned.add(ip), () -> ip + " is assigned twice"));
                if (!view.ingress().isEmpty()) {
                    assertTrue(
                            view.condition().isPresent()
                                    && services.state(key).home().isPresent()
                                    && services.state(key).history().isPresent(),
                            () -> key + " lacks a condition");
                }
            }
            assertEquals(Map.of(), services.takeWrites(), "writes without a change");
        }

        private void createFrom(Export export, ServiceKey key) {
            if (export.key().equals(key)) {
                restoring.put(key, export);
            }
            if (export.isEdited() || !export.key().equals(key)) {
                editedCopies.add(key);
            }
            create(key, export.annotations(), export.type(), export.policy());
        }

        private void create(ServiceKey key, Map<String, String> annotations, String type, String policy) {
            services.create(key.name(), steps.size(), annotations);
            services.setSpec(key, type, policy);
            changed(key, "created");
        }

        private void delete(ServiceKey key) {
            undisturbed.remove(key);
            restoring.remove(key);
            editedCopies.remove(key);
            steps.add(key + " deleted");
            controller.delete(key);
        }

        private void changed(ServiceKey key, String how) {
            ServiceView view = view(key);
            steps.add(String.join(" ", key.toString(), how, view.type(), view.ipFamilyPolicy()) + " " + view.ingress()
                    + " " + services.annotations(key));
            controller.changed(key);
        }

        private void pass(int seconds) {
            steps.add(seconds + " s");
            controller.pass(Duration.ofSeconds(seconds));
        }

        private Optional<Pool> poolOf(String ip) {
            return pools.values().stream()
                    .filter(pool -> pool.contains(IpAddress.parse(ip)))
                    .findFirst();
        }

        private List<ServiceKey> keys() {
            return services.all().stream().map(ServiceViews::key).sorted().toList();
        }

        private Service service(ServiceKey key) {
            return services.get(key).orElseThrow();
        }

        private ServiceView view(ServiceKey key) {
            return ServiceViews.of(service(key));
        }

        private <T> T oneOf(List<T> values) {
            return values.get(random.nextInt(values.size()));
        }
    }
}
