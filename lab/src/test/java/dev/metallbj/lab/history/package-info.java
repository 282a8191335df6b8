/** Compares the status page's history and headline with what a client sees, during everyday events. */
@org.jspecify.annotations.NullMarked
package dev.metallbj.lab.history;
