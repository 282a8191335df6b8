/**
 * Prepares an installation: applies the chart values, creates the gossip Secret, and waits for conflicting controllers
 * to stop. The three subpackages do not depend on each other.
 */
@NullMarked
package dev.metallbj.controller.bootstrap;

import org.jspecify.annotations.NullMarked;
