/**
 * Step 2: turns a snapshot into a {@code Diagnosis}: the state of every Service and
 * one list of problems, grouped by cause. Every view and the metric use this result. Pure; any thread.
 */
@NullMarked
package dev.metallbj.controller.diagnosis.check;

import org.jspecify.annotations.NullMarked;
