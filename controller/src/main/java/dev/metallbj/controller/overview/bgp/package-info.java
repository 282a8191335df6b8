/**
 * Owns what is shown of BGP: which sessions count, which nodes' routes reach a router, and why the others' do not.
 *
 * <p>Pure; any thread. Must not know how the cluster is read, or how an answer is written.
 */
@NullMarked
package dev.metallbj.controller.overview.bgp;

import org.jspecify.annotations.NullMarked;
