/** The input of a history: a layout and explicit faults, which are drawn at random or written as text. */
@NullMarked
package dev.metallbj.lab.simulation.fault;

import org.jspecify.annotations.NullMarked;
