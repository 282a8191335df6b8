/** Tests the controller against a real API server, mostly within this JVM. */
@NullMarked
package dev.metallbj.lab.controller;

import org.jspecify.annotations.NullMarked;
