/** Virtual time and the record of what happened in it. A history runs on one thread. */
@NullMarked
package dev.metallbj.lab.simulation.time;

import org.jspecify.annotations.NullMarked;
