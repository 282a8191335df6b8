/** Tests the speaker's link monitor and packet captures on real interfaces that change. */
@org.jspecify.annotations.NullMarked
package dev.metallbj.lab.link;
