package dev.metallbj.controller.allocator;

import dev.metallbj.config.IpFamily;
import dev.metallbj.config.Pool;
import java.util.Set;

/**
 * A pool as it was before an edit or its deletion. Immutable.
 *
 * @param namespaces the namespaces that it named or selected
 * @param malformedFamilies the IP families that its malformed entries may have been meant to have
 */
public record FormerPool(Pool pool, Set<String> namespaces, Set<IpFamily> malformedFamilies) {}
