package dev.metallbj.controller.diagnosis.check;

import dev.metallbj.config.Config;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Builds the fix for invalid pools. An overlap makes both pools invalid, but Services often depend on only one. */
final class InvalidPoolAdvice {
    private InvalidPoolAdvice() {}

    static String fix(ClusterSnapshot snapshot) {
        List<String> invalid = snapshot.installation().invalidPools();
        Set<String> used = new HashSet<>();
        boolean hasIpOutsidePool = false;
        for (ServiceInfo service : invalid.isEmpty() ? List.<ServiceInfo>of() : snapshot.services()) {
            used.add(service.pool());
            hasIpOutsidePool |= !isInOwnPool(snapshot.config(), service);
        }
        List<String> kept = invalid.stream().filter(used::contains).toList();
        List<String> unused =
                invalid.stream().filter(pool -> !used.contains(pool)).toList();
        // Such an IP is released once all pools are valid. A pool that seems unused may have been meant to contain it.
        String fix = unused.isEmpty() || hasIpOutsidePool
                ? "correct the value that the message names, and keep each assigned IP in exactly one pool"
                : "correct " + Phrases.objects("pool", unused.stream()) + ", from which no Service has an IP. You can"
                        + " also delete " + (unused.size() == 1 ? "it" : "each") + " if no Service requests it";
        return kept.isEmpty()
                ? fix
                : fix + ". Do not delete " + Phrases.objects("pool", kept.stream()) + " or remove an assigned IP from "
                        + (kept.size() == 1 ? "it" : "them") + ", because Services would lose their IPs";
    }

    private static boolean isInOwnPool(Config config, ServiceInfo service) {
        return service.ips().stream()
                .allMatch(ip -> config.pool(service.pool())
                        .filter(pool -> pool.contains(ip))
                        .isPresent());
    }
}
