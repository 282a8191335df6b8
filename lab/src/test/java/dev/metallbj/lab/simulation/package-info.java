/**
 * The deterministic layer 2 simulator: faults, histories and invariants. See "Layer 2 simulation" in
 * docs/development/testing.md.
 */
@NullMarked
package dev.metallbj.lab.simulation;

import org.jspecify.annotations.NullMarked;
