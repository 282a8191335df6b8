package dev.metallbj.controller.webhook.certificate;

import java.util.List;

/**
 * The Service through which the API server calls the webhook.
 *
 * @param namespace the controller's namespace
 * @param service the value of {@code --cert-service-name}
 */
public record ServiceHost(String namespace, String service) {

    /** Returns the host name that the API server verifies in the certificate. */
    public String name() {
        return service + "." + namespace + ".svc";
    }

    /** Returns all host names for the certificate, starting with {@link #name}. */
    List<String> names() {
        return List.of(name(), name() + ".cluster.local", service + "." + namespace);
    }

    @Override
    public String toString() {
        return namespace + "/" + service;
    }
}
