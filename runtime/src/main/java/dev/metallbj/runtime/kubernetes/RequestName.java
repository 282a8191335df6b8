package dev.metallbj.runtime.kubernetes;

import java.net.URI;
import java.util.List;
import java.util.Set;

/**
 * Classifies an API request with a small set of values that are suitable as metric labels (Kubernetes API concepts,
 * "Resource URIs"). Pure.
 *
 * @param verb an RBAC verb ({@code get list watch create update patch delete}), or {@code other}
 * @param resource the plural name, also for subresources, or {@code other} for one that the components do not use
 */
record RequestName(String verb, String resource) {

    static final String OTHER = "other";

    private static final Set<String> KNOWN_RESOURCES = Set.of(
            "bfdprofiles",
            "bgpadvertisements",
            "bgppeers",
            "bgpsessionstates",
            "communities",
            "configmaps",
            "configurationstates",
            "customresourcedefinitions",
            "deployments",
            "endpointslices",
            "events",
            "ipaddresspools",
            "l2advertisements",
            "leases",
            "namespaces",
            "nodes",
            "pods",
            "secrets",
            "servicebgpstatuses",
            "servicel2statuses",
            "services",
            "subjectaccessreviews",
            "tokenreviews",
            "validatingwebhookconfigurations");

    /** Classifies a request by its method and URL. */
    static RequestName of(String method, URI uri) {
        List<String> path = List.of(uri.getPath().split("/", -1));
        int at = resourceAt(path);
        String resource = at < path.size() ? path.get(at) : "";
        boolean named = at + 1 < path.size();
        return new RequestName(verb(method, uri, named), KNOWN_RESOURCES.contains(resource) ? resource : OTHER);
    }

    /** Returns the index of the resource, after {@code /api/v1} or {@code /apis/GROUP/VERSION} and any namespace. */
    private static int resourceAt(List<String> path) {
        int first = path.size() > 1 && path.get(1).equals("api") ? 3 : 4;
        boolean isNamespaced = path.size() > first + 2 && path.get(first).equals("namespaces");
        return isNamespaced ? first + 2 : first;
    }

    private static String verb(String method, URI uri, boolean named) {
        return switch (method) {
            case "GET" -> isWatch(uri) ? "watch" : named ? "get" : "list";
            case "POST" -> "create";
            case "PUT" -> "update";
            case "PATCH" -> "patch";
            case "DELETE" -> "delete";
            default -> OTHER;
        };
    }

    private static boolean isWatch(URI uri) {
        return uri.getQuery() != null && List.of(uri.getQuery().split("&", -1)).contains("watch=true");
    }
}
