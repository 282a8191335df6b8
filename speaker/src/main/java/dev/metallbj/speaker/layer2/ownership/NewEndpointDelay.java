package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.election.Endpoints;
import dev.metallbj.election.ServiceView;
import dev.metallbj.election.ServiceView.TrafficPolicy;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Delays new endpoints of Services with {@code externalTrafficPolicy: Local}. Traffic reaches an endpoint only after
 * kube-proxy on its node has updated its rules, which happens at most once per second. While other nodes can serve, a
 * node with a new endpoint therefore becomes a candidate a little later. Pure; owned by the announcer's loop thread.
 */
final class NewEndpointDelay {
    static final long NEVER = Long.MAX_VALUE;

    /** Covers kube-proxy's {@code minSyncPeriod}, one second by default, and the sync itself. */
    static final long DELAY = Duration.ofSeconds(2).toNanos();

    private final Map<String, EndpointState> services = new HashMap<>();

    /** When to evaluate each Service that has waiting nodes again. */
    private final Map<String, Long> due = new HashMap<>();

    /** The endpoint state of one Service. */
    private static final class EndpointState {
        private Set<String> ready;

        /** The nodes whose endpoints count. */
        private Set<String> serving;

        /** The waiting nodes, with the time at which each became ready. */
        private final Map<String, Long> since = new HashMap<>(0);

        EndpointState(Endpoints first) {
            ready = first.readyNodes();
            serving = first.servingNodes();
        }

        Endpoints follow(Endpoints present, long now) {
            for (String node : present.readyNodes()) {
                if (!ready.contains(node)) {
                    since.put(node, now);
                }
            }
            ready = present.readyNodes();
            since.entrySet().removeIf(one -> !ready.contains(one.getKey()) || now - one.getValue() >= DELAY);
            Set<String> able = new HashSet<>(present.servingNodes());
            able.removeIf(node -> since.containsKey(node) && !serving.contains(node));
            if (able.isEmpty()) {
                since.clear(); // No other node can serve in the meantime.
            }
            if (since.isEmpty()) {
                serving = present.servingNodes();
                return present;
            }
            serving = able;
            Set<String> settled = new HashSet<>(ready);
            settled.removeAll(since.keySet());
            return new Endpoints(present.anyServing(), able, settled);
        }

        long due() {
            return since.values().stream().mapToLong(one -> one + DELAY).min().orElse(NEVER);
        }
    }

    /** Returns the Service with only the endpoints that count now. Those of a newly seen Service count immediately. */
    ServiceView settled(String service, ServiceView view, long now) {
        if (view.trafficPolicy() == TrafficPolicy.CLUSTER) {
            forget(service);
            return view;
        }
        EndpointState known = services.computeIfAbsent(service, _ -> new EndpointState(view.endpoints()));
        Endpoints counted = known.follow(view.endpoints(), now);
        if (known.since.isEmpty()) {
            due.remove(service);
            return view;
        }
        due.put(service, known.due());
        return view.withEndpoints(counted);
    }

    /** Passes on the Services in which a node's delay has expired, so that they are evaluated again. */
    void tick(long now, Consumer<String> again) {
        due.forEach((service, at) -> {
            if (now >= at) {
                again.accept(service);
            }
        });
    }

    /** Returns when {@link #tick} has work next. */
    long nextDue() {
        return due.values().stream().mapToLong(Long::longValue).min().orElse(NEVER);
    }

    /** Discards a Service that no longer has an IP. */
    void forget(String service) {
        services.remove(service);
        due.remove(service);
    }
}
