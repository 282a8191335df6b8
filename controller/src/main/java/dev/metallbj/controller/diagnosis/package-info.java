/**
 * The status page, the server side of {@code kubectl metallb}, and the problems metric. All of them show one diagnosis,
 * which is made in three steps: {@code collect} reads a {@code snapshot}, {@code check} finds the problems, and
 * {@code render} formats them. This package runs the steps and serves the results, on the threads of the HTTP servers.
 */
@NullMarked
package dev.metallbj.controller.diagnosis;

import org.jspecify.annotations.NullMarked;
