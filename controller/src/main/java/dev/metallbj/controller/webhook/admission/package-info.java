/**
 * The validating webhooks (behaviour 1; {@code admission.k8s.io/v1}).
 *
 * <p>{@code AdmissionWebhooks} maps each path to a validator. The validators and {@code PoolChangeImpact} make the
 * decisions, and {@code ApiStoredObjects} reads from the API server. The package does not depend on TLS or the port.
 */
@NullMarked
package dev.metallbj.controller.webhook.admission;

import org.jspecify.annotations.NullMarked;
