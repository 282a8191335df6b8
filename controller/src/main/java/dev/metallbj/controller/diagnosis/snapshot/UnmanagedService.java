package dev.metallbj.controller.diagnosis.snapshot;

import dev.metallbj.controller.allocator.ServiceKey;

/** A Service that this installation ignores because of its type or its {@code loadBalancerClass}. */
public record UnmanagedService(ServiceKey key, String type, String loadBalancerClass) {}
