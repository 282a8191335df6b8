package dev.metallbj.controller.service.write;

import dev.metallbj.runtime.kubernetes.model.Service;
import java.util.Optional;

/** Writes one change, once, on the calling thread. Implementations report failures in the outcome and never throw. */
public interface StatusWriter {

    /** Makes one attempt, which can last as long as the admission webhooks take. */
    Outcome write(StatusChange change);

    /** The result of one attempt. */
    sealed interface Outcome {

        /**
         * The write succeeded.
         *
         * @param service the Service after the write
         * @param annotationsRejected the API server's message, if it accepted the write only without the optional
         *     annotations
         */
        record Written(Service service, Optional<String> annotationsRejected) implements Outcome {
            public Written(Service service) {
                this(service, Optional.empty());
            }
        }

        /** The Service was changed or deleted after it was planned. */
        record Outdated() implements Outcome {}

        /** The API server rejected the write, for example with 403 or 422, or because a webhook is down. */
        record Rejected(String cause) implements Outcome {}

        /** The write timed out although the Lease is being renewed. It is unknown whether it succeeded. */
        record TimedOut(String cause) implements Outcome {}

        /**
         * The write was not sent because this controller is no longer the leader. The term's other writes are dropped
         * too.
         */
        record NotLeading() implements Outcome {}

        /** There was no usable response, so it is unknown whether the write succeeded. */
        record Unreachable(String cause) implements Outcome {}
    }
}
