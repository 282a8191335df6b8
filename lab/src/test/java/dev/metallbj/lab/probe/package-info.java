/** Tests the probes that measure availability from a client. */
@org.jspecify.annotations.NullMarked
package dev.metallbj.lab.probe;
