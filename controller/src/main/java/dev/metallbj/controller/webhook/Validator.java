package dev.metallbj.controller.webhook;

/** Decides about requests of one kind; on the port's thread. */
@FunctionalInterface
interface Validator<S> {
    /**
     * What becomes of the request.
     *
     * @throws UnavailableException when what is stored has to be known and cannot be read
     */
    Decision validate(AdmissionRequest<S> request) throws UnavailableException;
}
