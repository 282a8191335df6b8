package dev.metallbj.runtime.kubernetes.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class StaleCachesTest {

    private static final StaleCaches.Key SERVICES = new StaleCaches.Key("/api/v1/services", "", "");
    private static final StaleCaches.Key NODES = new StaleCaches.Key("/api/v1/nodes", "", "");

    private final StaleCaches caches = new StaleCaches(Duration.ofSeconds(15), Duration.ofSeconds(60));

    @Test
    void failuresMakeACacheStaleAfterTheGracePeriod() {
        loseWatch(SERVICES);
        caches.failed(SERVICES, true, false, second(1));
        caches.failed(SERVICES, true, false, second(15));
        assertStale();
        caches.failed(SERVICES, true, false, second(16));
        assertStale("services");
    }

    @Test
    void aNewWatchRestartsTheGracePeriod() {
        loseWatch(SERVICES);
        caches.failed(SERVICES, true, false, second(1));
        loseWatch(SERVICES);
        caches.failed(SERVICES, true, false, second(30));
        assertStale();
    }

    @Test
    void aRelistThatTimesOutMakesTheCacheStaleUntilItsWatchStarts() {
        loseWatch(SERVICES);
        loseWatch(NODES);
        caches.failed(SERVICES, false, true, second(30));
        caches.failed(NODES, false, true, second(30));
        assertStale("nodes", "services");

        caches.watchStarted(NODES);
        caches.listed(SERVICES, second(80));
        caches.expire(second(100));
        assertStale("services");

        caches.watchStarted(SERVICES);
        assertStale();
    }

    @Test
    void requestsThatDoNotBelongToALostWatchAreIgnored() {
        caches.watchStarted(SERVICES);
        caches.failed(SERVICES, false, true, second(1));
        caches.failed(NODES, false, true, second(1));
        assertStale();
    }

    @Test
    void anOpenWatchDoesNotHideTheFailureOfAnotherOnTheSameResource() {
        caches.watchStarted(SERVICES);
        loseWatch(SERVICES);
        caches.failed(SERVICES, true, true, second(20));
        assertStale("services");
    }

    @Test
    void aStoppedInformerIsForgotten() {
        loseWatch(SERVICES);
        caches.failed(SERVICES, true, true, second(20));
        caches.expire(second(79));
        assertStale("services");
        caches.expire(second(80));
        caches.failed(SERVICES, false, true, second(81));
        assertStale();
    }

    @Test
    void aLongWatchIsNotForgotten() {
        caches.watchStarted(SERVICES);
        caches.expire(second(500));
        caches.watchEnded(SERVICES, second(501));
        caches.expire(second(521));
        caches.failed(SERVICES, true, true, second(521));
        assertStale("services");
    }

    private void loseWatch(StaleCaches.Key key) {
        caches.watchStarted(key);
        caches.watchEnded(key, 0);
    }

    private void assertStale(String... resources) {
        assertEquals(List.of(resources), caches.staleResources());
    }

    private static long second(int seconds) {
        return Duration.ofSeconds(seconds).toNanos();
    }
}
