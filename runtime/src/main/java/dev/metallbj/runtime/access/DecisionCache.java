package dev.metallbj.runtime.access;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** A bounded LRU cache of access decisions, by token. Times are in {@link System#nanoTime}. Not thread-safe. */
final class DecisionCache<D> {

    /**
     * A cached decision.
     *
     * @param freshUntil when the token must be reviewed again
     * @param extendableUntil when the decision can no longer be extended
     */
    private record CachedDecision<D>(D decision, long freshUntil, long extendableUntil) {}

    private final Map<TokenHash, CachedDecision<D>> entries;

    DecisionCache(int maxSize) {
        entries = new LinkedHashMap<>(16, 0.75f, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<TokenHash, CachedDecision<D>> eldest) {
                return size() > maxSize;
            }
        };
    }

    Optional<D> get(TokenHash token, long now) {
        return Optional.ofNullable(entries.get(token))
                .filter(entry -> now - entry.freshUntil() < 0)
                .map(CachedDecision::decision);
    }

    /** Stores a decision and returns it. */
    D put(TokenHash token, D decision, long now, long freshNanos, long maxAgeNanos) {
        entries.put(token, new CachedDecision<>(decision, now + freshNanos, now + maxAgeNanos));
        return decision;
    }

    /** Makes an expired decision valid for {@code freshNanos} more, unless it is too old. */
    Optional<D> extend(TokenHash token, long now, long freshNanos) {
        CachedDecision<D> entry = entries.get(token);
        if (entry == null || now - entry.extendableUntil() >= 0) {
            return Optional.empty();
        }
        entries.put(token, new CachedDecision<>(entry.decision(), now + freshNanos, entry.extendableUntil()));
        return Optional.of(entry.decision());
    }

    void forget(TokenHash token) {
        entries.remove(token);
    }

    int size() {
        return entries.size();
    }
}
