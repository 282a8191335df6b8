/** Reads the results recorded from MetalLB and hashicorp/memberlist, for the tests that compare with them. */
@NullMarked
package dev.metallbj.vectors;

import org.jspecify.annotations.NullMarked;
