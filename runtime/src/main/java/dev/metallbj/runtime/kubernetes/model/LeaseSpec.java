package dev.metallbj.runtime.kubernetes.model;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;

/**
 * The spec of a Lease, in the format of client-go's leader election.
 *
 * @param holderIdentity the holder, or empty if the Lease was released or never acquired
 * @param leaseDurationSeconds how long candidates wait after the last renewal that they saw, or 0 if unset
 * @param acquireTime when the holder acquired the Lease, by its own clock, or empty if unset
 * @param renewTime when the holder last renewed the Lease, in the same format
 * @param leaseTransitions how often the holder has changed
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record LeaseSpec(
        String holderIdentity, int leaseDurationSeconds, String acquireTime, String renewTime, int leaseTransitions) {

    /** The spec with no fields set. */
    public static final LeaseSpec EMPTY = new LeaseSpec("", 0, "", "", 0);

    // Replaces null, which the deserializer passes for absent fields.
    public LeaseSpec {
        holderIdentity = Compact.text(holderIdentity);
        acquireTime = Compact.text(acquireTime);
        renewTime = Compact.text(renewTime);
    }
}
