/**
 * Slim models of the Kubernetes resources that the components cache in large numbers. They have only the fields in use
 * (behaviour 2 to 6). Absent lists and strings are empty, not null.
 *
 * <p>The models are only for reading; writes are always patches. This package is pure and does not depend on the
 * client. Source: Kubernetes API reference v1.34.
 */
@NullMarked
package dev.metallbj.runtime.kubernetes.model;

import org.jspecify.annotations.NullMarked;
