package dev.metallbj.runtime.report;

import dev.metallbj.runtime.kubernetes.Causes;
import dev.metallbj.runtime.kubernetes.Failure;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.function.BooleanSupplier;

/** The outcome of one attempt to write. */
sealed interface WriteOutcome {

    /** The API server accepted the write. */
    record Done() implements WriteOutcome {}

    /** The object has changed or been deleted since the write was computed. The watch will deliver that change. */
    record Conflict() implements WriteOutcome {}

    /** The permit did not allow the write, so nothing was sent. */
    record NotAllowed() implements WriteOutcome {}

    /** The API server rejected this object, for example with 403 or 422. */
    record Rejected(String cause) implements WriteOutcome {}

    /**
     * A failure that would affect every write: a server error, rejected credentials, or no response.
     *
     * @param isThrottled whether the API server asked for fewer requests
     */
    record Unreachable(String cause, boolean isThrottled) implements WriteOutcome {}

    /**
     * Runs a request once, on the calling thread.
     *
     * @param request returns false if it sent nothing
     */
    static WriteOutcome of(BooleanSupplier request) {
        try {
            return request.getAsBoolean() ? new Done() : new NotAllowed();
        } catch (KubernetesClientException e) {
            return switch (Failure.of(e)) {
                case GONE, CONFLICT -> new Conflict();
                case FORBIDDEN, BAD_REQUEST -> new Rejected(Causes.line(e));
                case SERVER -> new Unreachable(Causes.ofWrite(e), Failure.isThrottled(e));
            };
        } catch (RuntimeException e) {
            return new Rejected(e.toString());
        }
    }
}
