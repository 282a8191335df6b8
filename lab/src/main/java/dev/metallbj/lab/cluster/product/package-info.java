/**
 * Installs the image and chart on a real cluster with a sample application, and measures what a client observes during
 * drains, node failures and upgrades. {@link dev.metallbj.lab.cluster.product.ClusterDemo} demonstrates it.
 *
 * <p>The package is single-threaded. It follows the README's install commands and uses {@code lab/manifests}.
 */
@NullMarked
package dev.metallbj.lab.cluster.product;

import org.jspecify.annotations.NullMarked;
