/** Tests the image and chart on a real cluster ({@code make e2e}). */
@NullMarked
package dev.metallbj.lab.cluster;

import org.jspecify.annotations.NullMarked;
