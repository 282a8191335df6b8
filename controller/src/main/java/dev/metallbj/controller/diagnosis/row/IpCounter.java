package dev.metallbj.controller.diagnosis.row;

import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Counts IPs per group. An IP that several Services share counts once. */
final class IpCounter {
    private final Map<Object, Integer> counts = new HashMap<>();
    private final Set<List<Object>> shared = new HashSet<>();

    void add(Object group, ServiceInfo service, List<String> ips) {
        for (String ip : ips) {
            if (!service.sharesIp() || shared.add(List.of(group, ip))) {
                counts.merge(group, 1, Integer::sum);
            }
        }
    }

    int count(Object group) {
        return counts.getOrDefault(group, 0);
    }
}
