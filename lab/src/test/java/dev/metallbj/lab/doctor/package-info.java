/** Causes faults in a lab cluster and checks how the status page, the plugin's commands and the metric report them. */
@org.jspecify.annotations.NullMarked
package dev.metallbj.lab.doctor;
