/**
 * Handles user-supplied strings: trims whitespace, parses durations, and escapes and truncates text for logs, Events
 * and conditions. The package is pure and thread-safe, and does not depend on Kubernetes.
 */
@NullMarked
package dev.metallbj.text;

import org.jspecify.annotations.NullMarked;
