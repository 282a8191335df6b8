/** The simulated Ethernet segments, and the kernels and clients on them. No speaker logic belongs here. */
@NullMarked
package dev.metallbj.lab.simulation.network;

import org.jspecify.annotations.NullMarked;
