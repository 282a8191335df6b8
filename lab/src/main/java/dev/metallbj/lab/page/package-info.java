/**
 * Runs a cluster and a browser for the status page's tests and screenshots. It uses the page only as a user would, and
 * does not depend on the controller's classes. Runs on the caller's thread. Not pure.
 */
@NullMarked
package dev.metallbj.lab.page;

import org.jspecify.annotations.NullMarked;
