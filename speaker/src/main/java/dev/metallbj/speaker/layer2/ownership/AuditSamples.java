package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.probe.Auditor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Selects the IPs that the {@link Auditor} probes, in rotation. Owned by the announcer's loop thread. */
final class AuditSamples implements Auditor.Samples {
    private record Key(String node, String interfaceName) {}

    private final String self;
    private final Collection<ServiceState> services;
    private final Map<Key, List<IpAddress>> ips = new HashMap<>();
    private final Map<Key, Integer> positions = new HashMap<>();
    private final Set<Key> passedOver = new HashSet<>();
    private boolean outdated = true;

    /** @param services a live view of all Services */
    AuditSamples(String self, Collection<ServiceState> services) {
        this.self = self;
        this.services = services;
    }

    /** Records that an IP may have another owner now. */
    void invalidate() {
        outdated = true;
    }

    @Override
    public List<IpAddress> next(String node, String interfaceName, int count) {
        refresh();
        Key key = new Key(node, interfaceName);
        List<IpAddress> all = ips.getOrDefault(key, List.of());
        List<IpAddress> samples = new ArrayList<>(count);
        for (int i = 0; i < Math.min(count, all.size()); i++) {
            // Each speaker starts elsewhere, so that together they cover the IPs sooner.
            int position = positions.compute(key, (_, last) -> last == null ? self.hashCode() * 7919 : last + 1);
            samples.add(all.get(Math.floorMod(position, all.size())));
        }
        return samples;
    }

    @Override
    public Optional<IpAddress> own(String interfaceName) {
        return next(self, interfaceName, 1).stream().findFirst();
    }

    @Override
    public boolean isPassedOver(String node, String interfaceName) {
        refresh();
        return passedOver.contains(new Key(node, interfaceName));
    }

    private void refresh() {
        if (!outdated) {
            return;
        }
        outdated = false;
        ips.clear();
        passedOver.clear();
        for (ServiceState service : services) {
            for (Ownership ownership : service.ownerships) {
                if (service.isCandidate) {
                    ips.computeIfAbsent(new Key(ownership.replier(), ownership.interfaceName), _ -> new ArrayList<>())
                            .add(ownership.ip);
                }
                if (ownership.isHeld()) {
                    passedOver.add(new Key(service.winner, ownership.interfaceName));
                }
            }
        }
        positions.keySet().retainAll(ips.keySet());
    }
}
