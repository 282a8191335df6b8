/**
 * Renders and installs the chart in {@code helm/metallb} with Helm, and generates its values table and the plain
 * manifests. Thread-safe.
 */
@NullMarked
package dev.metallbj.lab.chart;

import org.jspecify.annotations.NullMarked;
