package dev.metallbj.controller.allocator;

import java.util.List;

/**
 * The effect of a pool change on the existing assignments.
 *
 * @param changed whether any pool differs; if not, no Service needs to be reconciled
 * @param lost the assignments that ended because no single pool contains their IPs
 * @param moved the assignments whose IPs now belong to a pool with another name
 */
public record PoolChange(boolean changed, List<Assignment> lost, List<Assignment> moved) {}
