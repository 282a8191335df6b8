/**
 * The rows that the status page and the plugin show. Record component names are JSON fields, and the released ones must
 * not change. Pure; any thread.
 */
@NullMarked
package dev.metallbj.controller.diagnosis.row;

import org.jspecify.annotations.NullMarked;
