package dev.metallbj.lab.probe;

/**
 * A series of consecutive probes to which the same node replied.
 *
 * @param owner the node that replied
 * @param from the {@link System#nanoTime} at which the first probe was sent
 * @param until the time at which the last probe was sent
 * @param answers the number of replies
 * @param <T> the type that identifies the node
 */
public record OwnershipPeriod<T>(T owner, long from, long until, int answers) {
    /** Returns a copy with one more reply. */
    OwnershipPeriod<T> extendedTo(long sentAt) {
        return new OwnershipPeriod<>(owner, from, sentAt, answers + 1);
    }
}
