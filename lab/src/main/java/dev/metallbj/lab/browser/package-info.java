/**
 * Drives a real browser inside the lab through the Chrome DevTools Protocol, for tests and screenshots.
 *
 * <p>Owns the browser process and the connection to it. Not pure. Does not depend on any particular page.
 */
@NullMarked
package dev.metallbj.lab.browser;

import org.jspecify.annotations.NullMarked;
