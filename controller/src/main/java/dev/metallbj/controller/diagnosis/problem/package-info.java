/** The vocabulary that the checks and the views share: problems, their codes and severities. Pure; any thread. */
@NullMarked
package dev.metallbj.controller.diagnosis.problem;

import org.jspecify.annotations.NullMarked;
