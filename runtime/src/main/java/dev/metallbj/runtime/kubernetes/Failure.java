package dev.metallbj.runtime.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;

/** Classifies a failed request by the status codes of RFC 9110 and RFC 6585, as the API server uses them. */
public enum Failure {
    /** The object does not exist. */
    GONE,
    /** The object has changed since it was read, or it already exists. */
    CONFLICT,
    /** An RBAC permission is missing, or an admission policy rejects the object. */
    FORBIDDEN,
    /** The request can never succeed. */
    BAD_REQUEST,
    /** A temporary problem that affects all requests: a server error, rejected credentials, or no response. */
    SERVER;

    private static final int TOO_MANY_REQUESTS = 429;

    /**
     * Returns whether the API server is reachable and asks for a retry. It does so if it is overloaded, and for most
     * lists until it has filled its cache for that kind, as after a restart.
     */
    public static boolean isThrottled(KubernetesClientException e) {
        return e.getCode() == TOO_MANY_REQUESTS;
    }

    /** Returns whether an RBAC permission is missing. {@link #FORBIDDEN} also includes rejections by admission. */
    public static boolean isDeniedByRbac(KubernetesClientException e) {
        return of(e) == FORBIDDEN && InstallationHints.of(e).isPresent();
    }

    /** Classifies an exception by its status code. A code of 0 or less means that there was no response. */
    public static Failure of(KubernetesClientException e) {
        int code = e.getCode();
        return switch (code) {
            case HttpURLConnection.HTTP_NOT_FOUND -> GONE;
            case HttpURLConnection.HTTP_CONFLICT -> CONFLICT;
            case HttpURLConnection.HTTP_FORBIDDEN -> FORBIDDEN;
            case HttpURLConnection.HTTP_UNAUTHORIZED, HttpURLConnection.HTTP_CLIENT_TIMEOUT, TOO_MANY_REQUESTS ->
                SERVER;
            default -> code < 400 || code >= 500 ? SERVER : BAD_REQUEST;
        };
    }
}
