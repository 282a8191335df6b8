/** The cluster as plain values: the output of {@code collect} and the input of {@code check}. Pure; any thread. */
@NullMarked
package dev.metallbj.controller.status.snapshot;

import org.jspecify.annotations.NullMarked;
