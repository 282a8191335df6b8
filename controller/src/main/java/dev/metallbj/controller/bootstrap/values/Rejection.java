package dev.metallbj.controller.bootstrap.values;

import dev.metallbj.config.ConfigProblem;
import dev.metallbj.runtime.kubernetes.Causes;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Set;

/** An object of the chart values that is invalid, or whose write was rejected or timed out. */
record Rejection(ValuesObjectName name, String cause) {

    /**
     * Failures that are unrelated to the object's content: no connection, failed authentication, a CRD that is not served
     * yet, a concurrent write, or an overloaded API server. Any other code is a rejection, including 500, which the API
     * server returns for an unknown field.
     */
    private static final Set<Integer> TRANSIENT_STATUS_CODES = Set.of(-1, 0, 401, 404, 409, 429, 502, 503);

    /** Describes a failed request, or rethrows the exception if the failure is transient. */
    static Rejection of(ValuesObjectName name, KubernetesClientException e) {
        if (TRANSIENT_STATUS_CODES.contains(e.getCode()) && !Causes.isTimeout(e)) {
            throw e;
        }
        return new Rejection(name, Causes.ofWrite(e));
    }

    /** Returns the form that a ConfigurationState shows. */
    ConfigProblem toProblem() {
        return new ConfigProblem(
                ConfigProblem.Rule.OTHER,
                name.toString(),
                "the change in the chart values",
                "",
                "was rejected: " + cause);
    }

    @Override
    public String toString() {
        return name + ": " + cause;
    }
}
