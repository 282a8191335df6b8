package dev.metallbj.runtime.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.util.Optional;

/** Describes a failed request in one line. fabric8 wraps the actual cause in several other exceptions. */
public final class Causes {

    private Causes() {}

    /**
     * Returns the innermost meaningful message, or the names of all exceptions if there is none. For a missing RBAC
     * permission or CRD, returns the suggested fix instead. For any other rejection, returns only the API server's
     * message.
     */
    public static String line(Throwable thrown) {
        for (Throwable current = thrown; current != null; current = current.getCause()) {
            if (current instanceof KubernetesClientException failed) {
                Optional<String> advice = InstallationHints.of(failed).or(() -> serverMessage(failed));
                if (advice.isPresent()) {
                    return advice.get();
                }
            }
        }
        String innermost = "";
        StringBuilder kinds = new StringBuilder();
        for (Throwable current = thrown; current != null; current = current.getCause()) {
            String kind = current.getClass().getSimpleName();
            kinds.append(kinds.isEmpty() ? "" : ", ").append(kind);
            Throwable cause = current.getCause();
            String message = current.getMessage();
            // Skip wrappers that only repeat their cause, and fabric8's generic "operation failed" message.
            boolean wrapper = cause != null
                    && (cause.toString().equals(message)
                            || current instanceof KubernetesClientException failed && failed.getStatus() == null);
            if (message != null && !wrapper) {
                innermost = kind + ": " + message;
            }
        }
        return innermost.isEmpty() ? kinds.toString() : innermost;
    }

    /** Like {@link #line}, for a request that passes admission control. */
    public static String ofWrite(Throwable thrown) {
        return line(thrown) + (isTimeout(thrown) ? "; a slow or unreachable admission webhook is a likely cause" : "");
    }

    /** Returns whether the client or the API server stopped waiting for a request to complete. */
    public static boolean isTimeout(Throwable thrown) {
        for (Throwable current = thrown; current != null; current = current.getCause()) {
            if (current instanceof HttpTimeoutException) {
                return !(current instanceof HttpConnectTimeoutException);
            }
            if (current instanceof KubernetesClientException failed
                    && failed.getCode() == HttpURLConnection.HTTP_GATEWAY_TIMEOUT) {
                return true;
            }
        }
        return false;
    }

    /** The exception's own message ends with a dump of the whole Status object. */
    private static Optional<String> serverMessage(KubernetesClientException failed) {
        return Optional.ofNullable(failed.getStatus())
                .map(status ->
                        status.getMessage() == null || status.getMessage().isBlank()
                                ? "the API server responded with HTTP " + failed.getCode()
                                : status.getMessage().strip());
    }
}
