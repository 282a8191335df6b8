package dev.metallbj.controller.service.state;

import dev.metallbj.controller.allocator.ServiceKey;
import java.util.List;
import java.util.Optional;

/**
 * The decision about the home node of one Service.
 *
 * @param home the message that the {@code metallb.io/Home} condition should have; empty to remove the condition
 * @param input what the Service had before
 * @param leavesAnnotation whether the annotation must stay as it is, because it is input that has not been used
 * @param followers the Services that share an IP whose home node changed, and must be planned again
 */
public record HomePlan(Optional<String> home, HomeInput input, boolean leavesAnnotation, List<ServiceKey> followers) {}
