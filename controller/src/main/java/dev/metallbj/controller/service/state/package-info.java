/**
 * Decides the home node and the address history that are stored on a Service, and their annotation copies.
 *
 * <p>Pure; runs on the reconciler thread. Specification: behaviour 3.5 to 3.7.
 */
@NullMarked
package dev.metallbj.controller.service.state;

import org.jspecify.annotations.NullMarked;
