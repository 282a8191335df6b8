package dev.metallbj.controller.service.plan;

import static dev.metallbj.controller.service.plan.PlanFixtures.pool;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.allocator.AllocationRequest;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.allocator.ServicePort;
import dev.metallbj.controller.service.request.ServiceAnnotations;
import dev.metallbj.controller.service.request.ServiceView;
import dev.metallbj.runtime.kubernetes.model.Service;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Runs seeded random histories of pool and Service edits, restarts and elapsed time. No IP may change if it could have
 * stayed, and none may be assigned twice.
 */
class KeptAddressesHistoryTest {
    private static final int HISTORIES = 150;
    private static final int STEPS = 120;

    private int kept;
    private int moved;

    @Test
    void noAddressChangesThatCouldHaveStayedAndNoneIsGivenTwice() {
        for (long seed = 1; seed <= HISTORIES; seed++) {
            new History(seed).run();
        }
        System.out.println("addresses that stayed through a step: " + kept + ", that could not: " + moved);
        assertTrue(moved > HISTORIES, "too few IPs had to move:" + moved);
    }

    private final class History {
        private final long seed;
        private final Random random;
        private final PlannedCluster cluster = new PlannedCluster();
        private final Map<ServiceKey, PlanFixtures.TestService> services = new HashMap<>();

        History(long seed) {
            this.seed = seed;
            this.random = new Random(seed);
        }

        void run() {
            changePools();
            for (int step = 0; step < STEPS; step++) {
                Map<ServiceKey, List<IpAddress>> before = new HashMap<>();
                services.values().forEach(service -> before.put(service.key(), addresses(service)));
                String what = change(step);
                String where = "seed " + seed + " step " + step + " (" + what + ")";
                for (PlanFixtures.TestService service : services.values()) {
                    assertKeepsIps(where, service, before);
                    assertNoInvalidSharing(where, service);
                }
            }
        }

        private String change(int step) {
            return switch (random.nextInt(12)) {
                case 0, 1 -> {
                    changePools();
                    yield "pools " + cluster.currentPools();
                }
                case 2 -> {
                    cluster.restart();
                    yield "restart";
                }
                case 3 -> {
                    cluster.pass(Duration.ofSeconds(random.nextBoolean() ? 10 : 40));
                    yield "time";
                }
                case 4 -> {
                    Optional.ofNullable(services.remove(key())).ifPresent(cluster::delete);
                    yield "deletion";
                }
                default -> {
                    PlanFixtures.TestService service = services.computeIfAbsent(
                            key(), key -> PlanFixtures.svc(key.name()).created(step));
                    edit(service);
                    cluster.apply(service);
                    yield "edit of " + service.key();
                }
            };
        }

        private ServiceKey key() {
            return new ServiceKey("d", "s" + random.nextInt(9));
        }

        private void changePools() {
            String four = "192.0.2." + (10 + random.nextInt(3)) + "-192.0.2." + (16 + random.nextInt(3));
            String six = "2001:db8:" + random.nextInt(2) + "::a0/125";
            List<Pool> pools = new ArrayList<>();
            switch (random.nextInt(6)) {
                case 0 -> {}
                case 1 -> pools.add(pool("renamed", four, six));
                case 2 -> {
                    pools.add(pool("four", four));
                    pools.add(pool("six", six));
                }
                default -> pools.add(pool("home", four, six));
            }
            if (random.nextBoolean()) {
                pools.add(pool("spare", "198.51.100.0/30", "2001:db8:9::/126"));
            }
            cluster.pools(pools.toArray(Pool[]::new));
        }

        private void edit(PlanFixtures.TestService service) {
            Map<String, String> annotations = new HashMap<>();
            ServiceAnnotations written = service.view().annotations();
            written.allocatedFrom().ifPresent(pool -> annotations.put(ServiceAnnotations.ALLOCATED_FROM, pool));
            annotations.put(Service.ADDRESS_HISTORY, service.history());
            if (random.nextInt(3) == 0) {
                annotations.put("metallb.io/allow-shared-ip", "k" + random.nextInt(2));
            }
            service.annotated(annotations).port(80 + random.nextInt(3));
            service.local(random.nextInt(3) == 0 ? "app=a" : "");
            service.requests(random.nextInt(8) == 0 ? "192.0.2." + (10 + random.nextInt(8)) : "");
            service.type(random.nextInt(10) == 0 ? "ClusterIP" : "LoadBalancer");
            switch (random.nextInt(4)) {
                case 0 -> service.preferDual();
                case 1 -> service.requireDual();
                default -> service.single();
            }
        }

        private void assertKeepsIps(
                String where, PlanFixtures.TestService service, Map<ServiceKey, List<IpAddress>> before) {
            ServiceView view = service.view();
            if (!view.isLoadBalancer() || !view.loadBalancerIp().isEmpty()) {
                return;
            }
            List<IpAddress> keepable = new ArrayList<>();
            for (IpAddress address : before.getOrDefault(service.key(), List.of())) {
                boolean wanted = view.clusterIps().size() == 2 || address.isV4();
                if (wanted && poolOf(address).isPresent() && !isTaken(address, view, before)) {
                    keepable.add(address);
                }
            }
            List<IpAddress> now = addresses(service);
            String message = where + ": " + service.key() + " had " + before.get(service.key()) + ", could keep "
                    + keepable + ", has " + now + " of " + cluster.currentPools();
            if (keepable.isEmpty()) {
                moved += before.getOrDefault(service.key(), List.of()).isEmpty() ? 0 : 1;
                return;
            }
            boolean inOnePool = keepable.stream().map(this::poolOf).distinct().count() == 1;
            // A Service that requires two IPs moves to a pool that has both. So does one that prefers two and has lost
            // one.
            boolean hadTwo = before.getOrDefault(service.key(), List.of()).size() == 2;
            boolean another = (hadTwo || view.ipFamilyPolicy().equals("RequireDualStack"))
                    && (keepable.size() == 1 || !inOnePool)
                    && now.size() == 2;
            if (inOnePool && !another) {
                assertTrue(now.containsAll(keepable), message);
            } else {
                assertTrue(another || !Collections.disjoint(now, keepable), message);
            }
            kept++;
        }

        /** Returns whether another Service kept the IP and can no longer share it with this one. */
        private boolean isTaken(IpAddress address, ServiceView view, Map<ServiceKey, List<IpAddress>> before) {
            return services.values().stream()
                    .filter(other -> !other.key().equals(view.key()))
                    .filter(other -> addresses(other).contains(address))
                    .filter(other -> before.getOrDefault(other.key(), List.of()).contains(address))
                    .anyMatch(other -> !canShare(view, other.view()));
        }

        private void assertNoInvalidSharing(String where, PlanFixtures.TestService service) {
            for (PlanFixtures.TestService other : services.values()) {
                boolean apart = other == service
                        || Collections.disjoint(addresses(service), addresses(other))
                        || cluster.isInGracePeriod(service.key())
                        || cluster.isInGracePeriod(other.key());
                assertTrue(
                        apart || canShare(service.view(), other.view()),
                        () -> where + ": " + service.key() + " and " + other.key() + " have " + addresses(service));
            }
        }

        private static boolean canShare(ServiceView one, ServiceView other) {
            AllocationRequest a = one.allocationRequest();
            AllocationRequest b = other.allocationRequest();
            List<ServicePort> common = new ArrayList<>(a.ports());
            common.retainAll(b.ports());
            return a.sharing().sharesWith(b.sharing()) && common.isEmpty();
        }

        private Optional<String> poolOf(IpAddress address) {
            return cluster.currentPools().stream()
                    .filter(pool -> pool.contains(address))
                    .map(Pool::name)
                    .findFirst();
        }

        private static List<IpAddress> addresses(PlanFixtures.TestService service) {
            return service.view().ingress().stream().map(IpAddress::parse).toList();
        }
    }
}
