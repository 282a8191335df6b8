/**
 * Parses the command line: flags, their defaults and environment variables, help, and error messages. The syntax is
 * that of Go's {@code flag} package, because existing manifests are written for it.
 *
 * <p>This package runs on the main thread before logging is set up, so it must not log on its own. Its only I/O is the
 * service account's namespace file and the streams passed to {@link dev.metallbj.runtime.cli.CommandLine#run}. It does
 * not know the flags that are specific to one component.
 */
@NullMarked
package dev.metallbj.runtime.cli;

import org.jspecify.annotations.NullMarked;
