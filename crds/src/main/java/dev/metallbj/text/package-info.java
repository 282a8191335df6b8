/**
 * Texts of users: durations as they write them, and what goes into log lines, Events and conditions. Pure; any thread. Knows nothing of Kubernetes.
 */
@NullMarked
package dev.metallbj.text;

import org.jspecify.annotations.NullMarked;
