/** Locates the project's files and runs its build scripts. Stateless and thread-safe. */
@NullMarked
package dev.metallbj.lab.project;

import org.jspecify.annotations.NullMarked;
