/** The checks and measurements of a history. They see the whole simulated world, but no speaker's internal state. */
@NullMarked
package dev.metallbj.lab.simulation.check;

import org.jspecify.annotations.NullMarked;
