/**
 * Runs real BGP routers on the lab's segment, reads their routes and sends traffic through them. The classes are not
 * thread-safe.
 */
@NullMarked
package dev.metallbj.lab.router;

import org.jspecify.annotations.NullMarked;
