package dev.metallbj.runtime.cli;

/**
 * A MetalLB flag that has no effect. It is accepted so that existing manifests keep working (behaviour 8.1).
 *
 * @param name the name without dashes
 * @param bool whether the flag may be given without a value, like Go's boolean flags
 * @param why the reason that is logged
 */
public record IgnoredFlag(String name, boolean bool, String why) {}
