/** Connects the controller's admission webhook in a lab, which has no Pod network. */
@NullMarked
package dev.metallbj.lab.webhook;

import org.jspecify.annotations.NullMarked;
