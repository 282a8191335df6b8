package dev.metallbj.controller.service.plan;

import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.plan.SwapFinder.Candidate;
import dev.metallbj.controller.service.plan.SwapFinder.Move;
import dev.metallbj.controller.service.request.ServiceView;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Lets Services exchange their IPs, one swap at a time (behaviour 4.2). Each keeps its IP until its request can be met,
 * so some must release theirs first. All reserve their new IPs before that, so no other Service can take one. Pure; used
 * on the reconciler thread.
 */
public final class SwapCoordinator {
    /** @param releasingRevision the revision that releases its IPs; a later one may have another request */
    private record Member(List<IpAddress> reserved, Optional<Long> releasingRevision) {}

    private final Allocator allocator;
    private final Map<ServiceKey, Candidate> candidates = new TreeMap<>();

    /** The moves of the current swap that are not planned yet. */
    private final Map<ServiceKey, Move> moves = new TreeMap<>();

    private Map<ServiceKey, Member> members = Map.of();

    public SwapCoordinator(Allocator allocator) {
        this.allocator = allocator;
    }

    /** Records what the Service waits for after this plan. */
    public void after(ServiceView service, Plan plan) {
        ServiceKey key = service.key();
        Optional<Waiting> waiting = plan.waiting().filter(awaited -> requestsOtherIps(service, awaited));
        if (waiting.isEmpty() || service.addresses().isEmpty()) {
            candidates.remove(key);
        } else {
            List<IpAddress> ips = service.addresses();
            String pool = allocator.poolOf(ips).orElse("");
            candidates.put(
                    key, new Candidate(service.allocationRequest(), service.revision(), ips, pool, waiting.get()));
        }
        Move move = moves.get(key);
        if (move != null
                && !(waiting.equals(Optional.of(move.candidate().waiting()))
                        && service.allocationRequest().equals(move.candidate().request()))) {
            moves.remove(key);
        }
    }

    private static boolean requestsOtherIps(ServiceView service, Waiting waiting) {
        return waiting instanceof Waiting.ForAddresses
                || waiting instanceof Waiting.ForPools pools
                        && !pools.hasOne()
                        && !service.annotations().addressPool().isEmpty();
    }

    /** Forgets a Service that was deleted or is no longer managed. */
    public void forget(ServiceKey service) {
        candidates.remove(service);
        moves.remove(service);
    }

    /** Returns the role of this revision of the Service. */
    public SwapRole roleOf(ServiceView service) {
        Member member = members.get(service.key());
        return member == null
                ? SwapRole.NONE
                : new SwapRole(member.reserved(), member.releasingRevision().equals(Optional.of(service.revision())));
    }

    /** Returns the Services that have reserved one of these IPs. */
    public List<ServiceKey> waitingFor(Set<IpAddress> ips) {
        return members.entrySet().stream()
                .filter(member -> !Collections.disjoint(member.getValue().reserved(), ips))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Continues, ends or begins a swap, and returns the Services whose roles change. Call it when all are planned. */
    public List<ServiceKey> update() {
        // The reservations of one swap end before the search for the next.
        if (members.isEmpty() && candidates.size() > 1) {
            moves.putAll(new SwapFinder(allocator, candidates).find());
        } else if (!moves.values().stream().allMatch(this::canFinish)) {
            moves.clear();
        }
        Map<ServiceKey, Member> before = members;
        members = new TreeMap<>();
        moves.forEach((key, move) -> {
            // The other Services wait only for smaller keys, so they form no cycle.
            boolean releasesFirst = move.holders().stream().anyMatch(holder -> key.compareTo(holder) < 0);
            members.put(
                    key,
                    new Member(
                            move.target(),
                            Optional.ofNullable(candidates.get(key))
                                    .filter(_ -> releasesFirst)
                                    .map(Candidate::revision)));
        });
        return Stream.concat(before.keySet().stream(), members.keySet().stream())
                .distinct()
                .filter(key -> !Objects.equals(before.get(key), members.get(key)))
                .toList();
    }

    /** Returns whether the move still waits for Services, and each of them is in the swap or about to leave the target. */
    private boolean canFinish(Move move) {
        List<ServiceKey> holders =
                allocator.conflictingServices(move.candidate().request(), move.target());
        return !holders.isEmpty()
                && holders.stream().allMatch(holder -> moves.containsKey(holder) || isLeaving(holder, move));
    }

    private boolean isLeaving(ServiceKey holder, Move move) {
        return allocator
                .assignment(holder)
                .filter(next -> Collections.disjoint(next.addresses(), move.target()))
                .isPresent();
    }
}
