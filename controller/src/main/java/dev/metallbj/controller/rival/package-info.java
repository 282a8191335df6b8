/**
 * Other controllers beside this one: MetalLB's, which know no Lease. Nothing is decided while one of them runs in the operator's namespace.
 *
 * <p>Owns: whether a term of leadership reaches whoever decides. Each look is a thread of its own that ends. {@link
 * dev.metallbj.controller.rival.ControllerMatcher}, {@link dev.metallbj.controller.rival.ContainerSpec} and {@link
 * dev.metallbj.controller.rival.ConflictingController} are pure. Must not know: Services and pools. Source: behaviour 2 and 11.
 */
@NullMarked
package dev.metallbj.controller.rival;

import org.jspecify.annotations.NullMarked;
