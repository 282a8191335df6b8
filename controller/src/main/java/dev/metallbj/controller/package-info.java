/**
 * The controller's command line, startup, shutdown and wiring (behaviour 8).
 *
 * <p>This package makes no decisions. Each feature has its own package below this one, and none of them depends on this
 * package.
 */
@NullMarked
package dev.metallbj.controller;

import org.jspecify.annotations.NullMarked;
