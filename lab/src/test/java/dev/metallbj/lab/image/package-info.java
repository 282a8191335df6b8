/**
 * Tests the built image by starting it as a container runtime does, following the OCI image and runtime specifications.
 * The tests do not depend on how the image is built.
 */
@NullMarked
package dev.metallbj.lab.image;

import org.jspecify.annotations.NullMarked;
