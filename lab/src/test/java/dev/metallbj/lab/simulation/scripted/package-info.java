/**
 * Tests that drive the simulated cluster step by step, and check the speakers' replies to the millisecond. Unlike a
 * plan, a script can change Services and speaker versions, and is not compared with MetalLB.
 */
@NullMarked
package dev.metallbj.lab.simulation.scripted;

import org.jspecify.annotations.NullMarked;
