/** Tests what {@code make release} publishes, using a local registry and cluster. */
@NullMarked
package dev.metallbj.lab.release;

import org.jspecify.annotations.NullMarked;
