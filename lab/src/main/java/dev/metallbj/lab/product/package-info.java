/** Runs the controller and the speakers together in a lab, on the thread of a test, a demo or a benchmark. */
@org.jspecify.annotations.NullMarked
package dev.metallbj.lab.product;
