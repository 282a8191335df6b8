package dev.metallbj.speaker.layer2.sync;

import dev.metallbj.speaker.membership.meta.Holding;
import java.util.Comparator;

/**
 * A speaker that replies for an IP. Immutable.
 *
 * @param speaker its node name
 */
public record Holder(String speaker, Holding holding) {
    /** Orders the holders of one IP in the same way on every speaker. The greatest one keeps the IP. */
    public static final Comparator<Holder> STRENGTH = Comparator.comparing(Holder::holding, Holding.STRENGTH)
            .thenComparing(Holder::speaker, Comparator.reverseOrder());

    /** Returns the node that receives the traffic. */
    public String node() {
        return holding.standsInFor().orElse(speaker);
    }

    /** Returns this holder as it is once it releases the IP. */
    public Holder releasing() {
        return new Holder(
                speaker,
                new Holding(Holding.Standing.RELEASING, holding.tenure(), holding.revision(), holding.standsInFor()));
    }
}
