package dev.metallbj.controller.webhook.admission;

import dev.metallbj.controller.webhook.UnavailableException;

/** Validates admission requests for one kind. Called on the webhook server's threads. */
@FunctionalInterface
interface Validator<S> {
    /**
     * Allows or denies the request.
     *
     * @throws UnavailableException if the decision depends on stored objects that cannot be read
     */
    Decision validate(AdmissionRequest<S> request) throws UnavailableException;
}
