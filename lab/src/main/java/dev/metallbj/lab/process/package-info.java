/**
 * Runs child processes in a network namespace and a cgroup. Each is recorded before it runs, is stopped by PID, and can
 * be paused or killed to simulate node failures.
 *
 * <p>The package is thread-safe and does not depend on Kubernetes. See cgroups(7) and signal(7).
 */
@NullMarked
package dev.metallbj.lab.process;

import org.jspecify.annotations.NullMarked;
