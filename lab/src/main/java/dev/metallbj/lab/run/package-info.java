/**
 * Records every process, network namespace and cgroup of a lab run before it is created, so that
 * {@link dev.metallbj.lab.run.Run#close}, or the next run after a {@code kill -9}, removes exactly those.
 *
 * <p>The package owns the directories below {@code /tmp/metallb-lab-UID}. It is thread-safe and does not depend on
 * Kubernetes.
 */
@NullMarked
package dev.metallbj.lab.run;

import org.jspecify.annotations.NullMarked;
