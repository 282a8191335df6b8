/**
 * The HTTP handling that all webhooks share, and the conversion webhook for BGPPeers.
 *
 * <p>{@code ReviewHandler} runs on the webhook server's threads. The handlers are stateless, so any replica can
 * respond. The {@code admission} package validates objects, and {@code certificate} provides the server's certificate.
 * Those two packages do not depend on each other.
 */
@NullMarked
package dev.metallbj.controller.webhook;

import org.jspecify.annotations.NullMarked;
