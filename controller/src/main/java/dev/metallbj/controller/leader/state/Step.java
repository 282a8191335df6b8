package dev.metallbj.controller.leader.state;

import java.util.Optional;

/** The next action of leader election. */
public sealed interface Step {

    /** Reads the Lease. Report the result to {@link LeaseMachine#read} or {@link LeaseMachine#failed}. */
    record Read() implements Step {}

    /**
     * Acquires or renews the Lease. Report the result to {@link LeaseMachine#written}, {@link LeaseMachine#conflict} or
     * {@link LeaseMachine#failed}.
     *
     * @param before the version to replace, or empty to create the Lease
     */
    record Write(Optional<ObservedLease> before) implements Step {}

    /**
     * Waits for a response or a watch event.
     *
     * @param nanos the longest wait, which is positive
     */
    record Wait(long nanos) implements Step {}
}
