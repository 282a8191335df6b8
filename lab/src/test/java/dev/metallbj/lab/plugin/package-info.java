/** Tests of the {@code kubectl metallb} plugin, and of the controller responses that it prints. */
@org.jspecify.annotations.NullMarked
package dev.metallbj.lab.plugin;
