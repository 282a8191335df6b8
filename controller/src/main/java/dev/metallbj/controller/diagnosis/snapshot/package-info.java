/** The cluster as plain values: the output of {@code collect} and the input of {@code check}. Pure; any thread. */
@NullMarked
package dev.metallbj.controller.diagnosis.snapshot;

import org.jspecify.annotations.NullMarked;
