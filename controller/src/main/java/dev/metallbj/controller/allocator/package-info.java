/**
 * Tracks which Service has which IP, and chooses the next one.
 *
 * <p>Owns the assignments, the free intervals, the sharing groups and the pool counters. Pure; only the reconciler
 * thread may call it. It has no knowledge of Kubernetes objects, Events or statuses. Specification: behaviour 3 and 4.
 */
@NullMarked
package dev.metallbj.controller.allocator;

import org.jspecify.annotations.NullMarked;
