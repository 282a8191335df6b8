/** Checks that the tests named on Maven's command line have run. Maven starts it as a process in each module. */
@NullMarked
package dev.metallbj.selection;

import org.jspecify.annotations.NullMarked;
