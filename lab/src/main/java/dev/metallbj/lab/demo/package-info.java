/**
 * The demo, which shows the product on a real API server and virtual Ethernet in four acts, and verifies each step.
 *
 * <p>Owns the terminal. One thread runs the steps, and another shows progress. Not pure. Code that tests could use
 * belongs in the other lab packages. The manifests are described in lab/manifests/README.md.
 */
@NullMarked
package dev.metallbj.lab.demo;

import org.jspecify.annotations.NullMarked;
