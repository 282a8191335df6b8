/**
 * Issues, renews and adopts the webhook's CA and serving certificate (RFC 5280). They are stored in a Secret, and the
 * CA is injected into each {@code caBundle}.
 *
 * <p>{@link dev.metallbj.controller.webhook.certificate.CertificateReconciler} is the reconciler and does the I/O.
 * {@code WebhookKeys}, {@code RotationStep} and {@code CaBundle} are pure. The package does not depend on the admission
 * logic.
 */
@NullMarked
package dev.metallbj.controller.webhook.certificate;

import org.jspecify.annotations.NullMarked;
