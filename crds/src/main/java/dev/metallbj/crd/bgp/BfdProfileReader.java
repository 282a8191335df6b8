package dev.metallbj.crd.bgp;

import dev.metallbj.config.bgp.BfdProfile;
import org.jspecify.annotations.Nullable;

/** Validates a {@link BFDProfile} and converts it to its immutable form. */
final class BfdProfileReader {
    private BfdProfileReader() {}

    /** Returns the profile, which is usable only if validation recorded no problem. */
    static BfdProfile read(BFDProfile resource, FieldValidator fields) {
        BFDProfile.Spec spec = resource.getSpec();
        interval("spec.echoInterval", spec.echoInterval(), fields);
        if (spec.echoMode()) {
            fields.warn(
                    "spec.echoMode",
                    true,
                    "has no effect; remove it, and set the detection time with receiveInterval and transmitInterval");
        }
        return new BfdProfile(
                resource.name(),
                interval("spec.receiveInterval", spec.receiveInterval(), fields),
                interval("spec.transmitInterval", spec.transmitInterval(), fields),
                (int) fields.number("spec.detectMultiplier", spec.detectMultiplier(), 2, 255, 3),
                spec.echoMode(),
                spec.passiveMode(),
                // FRR documents a default of 254, but uses 1 for the BFD session of a multi-hop BGP neighbor.
                (int) fields.number("spec.minimumTtl", spec.minimumTtl(), 1, 254, 1));
    }

    private static int interval(String field, @Nullable Long millis, FieldValidator fields) {
        return (int) fields.number(field, millis, 10, 60_000, 300);
    }
}
