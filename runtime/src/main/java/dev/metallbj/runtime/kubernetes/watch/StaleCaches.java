package dev.metallbj.runtime.kubernetes.watch;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Decides which caches are stale, from the outcomes of their list and watch requests. Not thread-safe. Times are in
 * {@link System#nanoTime}.
 *
 * <p>A cache exists from its first watch on. It becomes stale when one of its requests times out, or when they have
 * been failing for the grace period. It is current again when a watch starts.
 */
final class StaleCaches {

    /** Identifies a cache by what its list and watch requests have in common. */
    record Key(String path, String labelSelector, String fieldSelector) {}

    private static final class State {
        int openWatches;
        long lastActivity;
        OptionalLong failingSince = OptionalLong.empty();
        boolean stale;
    }

    private final Map<Key, State> caches = new HashMap<>();
    private final long gracePeriod;
    private final long expiry;

    /** @param expiry the time without a watch or a request after which an informer is assumed to be stopped */
    StaleCaches(Duration gracePeriod, Duration expiry) {
        this.gracePeriod = gracePeriod.toNanos();
        this.expiry = expiry.toNanos();
    }

    void watchStarted(Key key) {
        State state = caches.computeIfAbsent(key, _ -> new State());
        state.openWatches++;
        state.failingSince = OptionalLong.empty();
        state.stale = false;
    }

    void watchEnded(Key key, long now) {
        State state = caches.get(key);
        if (state != null) {
            state.openWatches--;
            state.lastActivity = now;
        }
    }

    /** Records a successful list request. A relist with many pages keeps its cache from expiring. */
    void listed(Key key, long now) {
        State state = caches.get(key);
        if (state != null) {
            state.lastActivity = now;
        }
    }

    /** Records a failed request. A list that fails while the watch is open is not one of the cache's. */
    void failed(Key key, boolean watch, boolean timedOut, long now) {
        State state = caches.get(key);
        if (state == null || (!watch && state.openWatches > 0)) {
            return;
        }
        long since = state.failingSince.orElse(now);
        state.lastActivity = now;
        state.failingSince = OptionalLong.of(since);
        state.stale |= timedOut || now - since >= gracePeriod;
    }

    /** Forgets the caches and the failures of informers that have been stopped. */
    void expire(long now) {
        caches.values().removeIf(state -> {
            if (now - state.lastActivity < expiry) {
                return false;
            }
            state.failingSince = OptionalLong.empty();
            state.stale = false;
            return state.openWatches == 0;
        });
    }

    /** Returns the resource names of the stale caches, sorted. */
    List<String> staleResources() {
        return caches.entrySet().stream()
                .filter(cache -> cache.getValue().stale)
                .map(cache -> cache.getKey().path())
                .map(path -> path.substring(path.lastIndexOf('/') + 1))
                .distinct()
                .sorted()
                .toList();
    }
}
