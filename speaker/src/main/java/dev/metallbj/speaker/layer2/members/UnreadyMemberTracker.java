package dev.metallbj.speaker.layer2.members;

import dev.metallbj.speaker.membership.GroupSnapshot;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Tracks the live speakers whose Node is NotReady. Kubernetes marks all Pods of such a Node as unready, so only gossip
 * shows that the speaker still runs. Owned by the announcer's loop thread.
 */
public final class UnreadyMemberTracker {
    /** Limits the writes to the API in a large cluster. */
    private static final int MAX_REPORTERS = 3;

    private final String self;
    private Set<String> reported = Set.of();

    public UnreadyMemberTracker(String self) {
        this.self = self;
    }

    /**
     * Returns the nodes that this speaker has to report, if they have changed.
     *
     * @param isReady tests the Ready condition of a node
     */
    public Optional<Set<String>> follow(GroupSnapshot group, Predicate<String> isReady) {
        Set<String> live = group.live();
        long earlier = live.stream()
                .filter(node -> node.compareTo(self) < 0 && isReady.test(node))
                .count();
        Set<String> current =
                earlier < MAX_REPORTERS ? live.stream().filter(isReady.negate()).collect(Collectors.toSet()) : Set.of();
        if (current.equals(reported)) {
            return Optional.empty();
        }
        reported = current;
        return Optional.of(current);
    }
}
