/**
 * Writes Service statuses to the API server, in order and with retries.
 *
 * <p>The queue belongs to the reconciler thread, and the requests run on other threads.
 */
@NullMarked
package dev.metallbj.controller.service.write;

import org.jspecify.annotations.NullMarked;
