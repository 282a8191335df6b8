package dev.metallbj.speaker.announce.members;

import dev.metallbj.speaker.gossip.Group;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;

/**
 * Which speakers read no new homes any more, as one that has lost the API server: they would not announce what is at home with them since. Pure; owned by the announcer's loop thread.
 */
public final class HomeReaders {
    /** Homes reach some speakers later than others. */
    private static final long PATIENCE = Duration.ofSeconds(5).toNanos();

    private static final long TOGETHER = Duration.ofSeconds(1).toNanos();

    /** This speaker knows homes of this revision since then. */
    private record Step(long revision, long at) {}

    /** Those that not everybody has read and told of. */
    private final ArrayDeque<Step> steps = new ArrayDeque<>();

    private long latest;

    /** What every speaker should know by now. */
    private long expected;

    private Group group = Group.OFF;
    private Map<String, Long> behind = Map.of();

    /**
     * To be called at each turn.
     *
     * @param seen revision of the newest home that this speaker has read
     * @return whether {@link #behind} says something else now
     */
    public boolean follow(Group present, long seen, long now) {
        if (seen != latest) {
            latest = seen;
            expected = Math.min(expected, seen); // of a store that was restored
            // Of thousands in a row not each is kept.
            boolean isTogether = !steps.isEmpty() && now - steps.getLast().at < TOGETHER;
            steps.addLast(new Step(seen, isTogether ? steps.removeLast().at : now));
        }
        boolean isNew = !present.equals(group);
        group = present;
        long patience = PATIENCE + Homecoming.sayEvery(present);
        while (!steps.isEmpty() && now - steps.getFirst().at >= patience) {
            expected = steps.removeFirst().revision;
            isNew = true;
        }
        Map<String, Long> before = behind;
        behind = isNew ? find() : before;
        return !behind.equals(before);
    }

    private Map<String, Long> find() {
        Map<String, Long> found = new HashMap<>();
        group.peers()
                .forEach((name, peer) -> peer.meta()
                        .map(meta -> meta.homes().seen())
                        .filter(seen -> seen < expected)
                        // Who is gone says nothing new, and its node may still have its addresses.
                        .filter(_ -> peer.isLive() || behind.containsKey(name))
                        .ifPresent(seen -> found.put(name, seen)));
        return Map.copyOf(found);
    }

    /** The revision of the newest home that such a speaker knows, by node name. */
    public Map<String, Long> behind() {
        return behind;
    }
}
