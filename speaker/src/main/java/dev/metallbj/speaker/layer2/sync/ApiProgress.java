package dev.metallbj.speaker.layer2.sync;

import dev.metallbj.speaker.membership.meta.WatchedKind;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How far a speaker's watches have read the API. Each list has one resourceVersion for each {@link WatchedKind}, in
 * that order. Immutable.
 *
 * @param revisions the newest change that each watch has read
 * @param readUpTo up to where each watch has read all changes. A list shows that without a newer object
 */
public record ApiProgress(List<Long> revisions, List<Long> readUpTo) {
    static final ApiProgress NONE = of(_ -> 0L, _ -> 0L);

    /** Reads both values for each kind. */
    public static ApiProgress of(Function<WatchedKind, Long> revision, Function<WatchedKind, Long> readUpTo) {
        return new ApiProgress(
                Stream.of(WatchedKind.values()).map(revision).toList(),
                Stream.of(WatchedKind.values()).map(readUpTo).toList());
    }

    /** Returns whether each watch has read another speaker's {@link #revisions}. Only the kinds of both count. */
    boolean includes(List<Long> other) {
        return IntStream.range(0, Math.min(readUpTo.size(), other.size()))
                .allMatch(kind -> readUpTo.get(kind) >= other.get(kind));
    }
}
