package dev.metallbj.lab.advisories;

/**
 * A package in the release, as OSV identifies it.
 *
 * @param ecosystem for example {@code Maven} or {@code Debian:12}
 * @param name {@code group:artifact}, or the name of a source package
 */
record Dependency(String ecosystem, String name, String version) {}
