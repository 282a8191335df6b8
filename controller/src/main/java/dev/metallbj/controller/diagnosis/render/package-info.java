/**
 * Step 3: renders a diagnosis as the response to each plugin command, both as text and as data for JSON and YAML.
 * Nothing here decides what is wrong. Pure; any thread.
 */
@NullMarked
package dev.metallbj.controller.diagnosis.render;

import org.jspecify.annotations.NullMarked;
