/**
 * Runs the controller and speaker as a cluster does, with their start scripts, flags and environment, and reads their
 * logs, metrics and health (behaviour 8 to 10). Thread-safe.
 */
@NullMarked
package dev.metallbj.lab.component;

import org.jspecify.annotations.NullMarked;
