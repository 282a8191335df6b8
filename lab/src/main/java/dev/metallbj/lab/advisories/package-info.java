/** Queries an OSV server for advisories about a release's dependencies. Stateless, and runs on the caller's thread. */
@NullMarked
package dev.metallbj.lab.advisories;

import org.jspecify.annotations.NullMarked;
