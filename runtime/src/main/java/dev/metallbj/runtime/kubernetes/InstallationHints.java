package dev.metallbj.runtime.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Suggests a fix for a request that failed because the installation lacks an RBAC permission or a CRD. For a missing
 * CRD, the API server's own message is only "Not Found".
 */
final class InstallationHints {

    /** Matches the API server's message for a denied request: the user, verb, resource, API group and scope. */
    private static final Pattern FORBIDDEN = Pattern.compile(
            "User \"([^\"]+)\" cannot (\\S+) resource \"([^\"]+)\" in API group \"([^\"]*)\" (in the namespace \"[^\"]+\"|at the cluster scope)");

    /**
     * Matches the URL of a list or create request. With an object name, a 404 would only mean that the object is
     * missing.
     */
    private static final Pattern METALLB_COLLECTION =
            Pattern.compile("/apis/(metallb\\.io)/v1beta1/(?:namespaces/[^/]+/)?([a-z0-9]+)[?.]");

    private static final String SERVICE_ACCOUNT_PREFIX = "system:serviceaccount:";

    private InstallationHints() {}

    /** Returns a message that names what is missing and how to install it, or empty for any other failure. */
    static Optional<String> of(KubernetesClientException e) {
        String message = Objects.requireNonNullElse(e.getMessage(), "");
        return switch (e.getCode()) {
            case HttpURLConnection.HTTP_FORBIDDEN -> missingPermission(message);
            case HttpURLConnection.HTTP_NOT_FOUND -> missingCrd(message);
            default -> Optional.empty();
        };
    }

    private static Optional<String> missingPermission(String message) {
        Matcher denial = FORBIDDEN.matcher(message);
        if (!denial.find()) {
            return Optional.empty();
        }
        String user = denial.group(1);
        String verb = denial.group(2);
        String resource = denial.group(3) + (denial.group(4).isEmpty() ? "" : "." + denial.group(4));
        String subject = user.startsWith(SERVICE_ACCOUNT_PREFIX)
                ? "the service account "
                        + user.substring(SERVICE_ACCOUNT_PREFIX.length()).replace(':', '/')
                : "the user " + user;
        return Optional.of("RBAC: "
                + subject
                + " is not allowed to "
                + verb
                + " "
                + resource
                + " "
                + denial.group(5)
                + "; bind it to a role that allows this (the chart creates all roles with"
                + " rbac.create=true). Check: kubectl auth can-i "
                + verb
                + " "
                + resource
                + scope(denial.group(5))
                + " --as="
                + user);
    }

    private static String scope(String where) {
        return where.startsWith("in the namespace \"")
                ? " -n " + where.substring("in the namespace \"".length(), where.length() - 1)
                : " -A";
    }

    private static Optional<String> missingCrd(String message) {
        Matcher request = METALLB_COLLECTION.matcher(message);
        if (!request.find()) {
            return Optional.empty();
        }
        String name = request.group(2) + "." + request.group(1);
        return Optional.of("the CustomResourceDefinition " + name
                + " is not installed; install the chart with crds.enabled=true,"
                + " or run kubectl apply --server-side -f crds/manifests. Check: kubectl get crd " + name);
    }
}
