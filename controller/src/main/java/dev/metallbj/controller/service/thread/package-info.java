/**
 * The single thread that owns the allocator and all other state of IP assignment.
 */
@NullMarked
package dev.metallbj.controller.service.thread;

import org.jspecify.annotations.NullMarked;
