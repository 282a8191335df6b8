/** Summarizes the test reports at the end of a Maven build. Holds no state, runs on one thread and reads files. */
@NullMarked
package dev.metallbj.lab.report;

import org.jspecify.annotations.NullMarked;
