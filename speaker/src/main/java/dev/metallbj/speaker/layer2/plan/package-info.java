/**
 * The immutable values that the ownership logic returns: the plan for a Service, and the notices to report. The package
 * is pure.
 */
@NullMarked
package dev.metallbj.speaker.layer2.plan;

import org.jspecify.annotations.NullMarked;
