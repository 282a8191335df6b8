/**
 * Decides which IPs a Service keeps, loses and gets, and tracks why unsatisfied Services wait.
 *
 * <p>Pure, but changes the allocator; runs on the reconciler thread. Specification: behaviour 4.
 */
@NullMarked
package dev.metallbj.controller.service.plan;

import org.jspecify.annotations.NullMarked;
