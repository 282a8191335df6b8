/**
 * Runs both components through a typical workload, so that the JVM stores the classes they use in an AOT cache.
 *
 * <p>The package is single-threaded. See docs/development/adr/0016, JEP 483 and JEP 514.
 */
@NullMarked
package dev.metallbj.lab.training;

import org.jspecify.annotations.NullMarked;
