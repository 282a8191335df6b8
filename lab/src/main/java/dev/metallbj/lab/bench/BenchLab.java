package dev.metallbj.lab.bench;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.project.ProjectFiles;
import java.util.Map;

/** Starts labs for benchmarks, with the CRDs, one pool and one advertisement. The caller closes the lab. */
public final class BenchLab {
    /**
     * For more Services than the documentation ranges can hold. Reserved for benchmarks (RFC 2544) and never routed.
     * Does not overlap the lab's cluster IPs.
     */
    public static final String LARGE_POOL = "198.19.0.0/16";

    /** For benchmarks with few IPs (RFC 5737). */
    public static final String SMALL_POOL = "192.0.2.0/24";

    /** The IPv6 documentation range (RFC 3849). */
    public static final String IPV6_POOL = "2001:db8:100::/64";

    /** The only namespace whose Services get traffic served in a lab from {@link #startProbed}. */
    public static final String PROBED = "probed";

    private static final int USERS_MILLI_CPU = 100;
    private static final long USERS_MEMORY = 100L << 20;

    private static final String CONFIGURATION = """
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata: {name: bench}
            spec: {addresses: [POOLS]}
            ---
            apiVersion: metallb.io/v1beta1
            kind: L2Advertisement
            metadata: {name: bench}
            """;

    private BenchLab() {}

    /**
     * Starts a lab without gossip, so that a single speaker announces only its node's share. {@code pool} is a CIDR.
     */
    public static Lab start(int nodes, String pool, Progress progress) {
        return start(Lab.builder().nodes(nodes).withoutDataPath().withoutGossip(), pool, progress);
    }

    /** Like {@link #start(int, String, Progress)}, without pools and advertisements. */
    public static Lab startWithoutPools(int nodes, Progress progress) {
        return start(Lab.builder().nodes(nodes).withoutDataPath().withoutGossip(), progress);
    }

    /** Like {@link #start(int, String, Progress)}, and records the components' API requests. */
    public static Lab startAudited(int nodes, Progress progress) {
        return start(
                Lab.builder().nodes(nodes).withoutDataPath().withoutGossip().audited(), LARGE_POOL, progress);
    }

    /** Starts a lab with gossip, {@link #LARGE_POOL} and no data path. */
    public static Lab startGossiping(Lab.Builder builder, Progress progress) {
        return start(builder.withoutDataPath(), LARGE_POOL, progress);
    }

    /** Starts a lab with gossip whose nodes serve the Services in the namespace {@link #PROBED}. */
    public static Lab startProbed(int nodes, Progress progress) {
        return startProbed(Lab.builder().nodes(nodes), progress);
    }

    /** Like {@link #startProbed(int, Progress)}, with custom lab settings. */
    public static Lab startProbed(Lab.Builder builder, Progress progress) {
        return start(builder.dataPathFor(PROBED), SMALL_POOL + ", " + LARGE_POOL, progress);
    }

    /** Creates a cgroup with the resource limits that users commonly set: 100m of CPU and 100Mi of memory. */
    public static Cgroup usersLimits(Lab lab, String name) {
        return Cgroup.create(lab.run(), name, USERS_MILLI_CPU, USERS_MEMORY);
    }

    private static Lab start(Lab.Builder builder, String pools, Progress progress) {
        Lab lab = start(builder, progress);
        try {
            lab.apiServer().manifests().applyText(CONFIGURATION, lab.namespace(), Map.of("POOLS", pools));
            return lab;
        } catch (RuntimeException | Error e) {
            lab.close();
            throw e;
        }
    }

    private static Lab start(Lab.Builder builder, Progress progress) {
        return builder.crds(ProjectFiles.get("crds/manifests"))
                .onProgress(progress::step)
                .start();
    }
}
