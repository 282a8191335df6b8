/**
 * The validating and conversion webhooks (behaviour 1; {@code admission.k8s.io/v1}).
 *
 * <p>The validators and {@code PoolChangeImpact} make the decisions. {@code ReviewHandler} serves HTTP on the webhook
 * server's threads, and {@code ApiStoredObjects} reads from the API server. The package is stateless, so any replica
 * can respond. It does not depend on TLS, certificates or the port.
 */
@NullMarked
package dev.metallbj.controller.webhook;

import org.jspecify.annotations.NullMarked;
