/**
 * Creates named daemon threads that, where possible, exit when they are idle. Each idle thread costs memory, which is
 * scarce with a 100 MiB limit. This package does not know what the threads do.
 */
@NullMarked
package dev.metallbj.runtime.thread;

import org.jspecify.annotations.NullMarked;
