/**
 * Runs the controller's reconcilers and background tasks.
 *
 * <p>Work that follows a watched object is a JOSDK reconciler; see {@code NamedObjectReconciler}. Work that polls, or
 * that runs only once, is a task of the {@code BackgroundScheduler}. Neither keeps a worker thread while it is idle.
 * The package depends on no other package of the controller.
 */
@NullMarked
package dev.metallbj.controller.operator;

import org.jspecify.annotations.NullMarked;
