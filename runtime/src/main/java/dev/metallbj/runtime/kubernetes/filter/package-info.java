/**
 * Transforms the bodies of lists and watches before fabric8 parses them: decompression, removal of unused metadata, and
 * escaping of non-ASCII characters.
 *
 * <p>The interceptors run on the client's reader thread. They work on bytes, and know only the metadata of an object.
 */
@NullMarked
package dev.metallbj.runtime.kubernetes.filter;

import org.jspecify.annotations.NullMarked;
