package dev.metallbj.controller.service.plan;

import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.allocator.AllocationRequest;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.allocator.Families;
import dev.metallbj.controller.allocator.ServiceKey;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Searches once for Services that can all get what they request if they release their IPs to each other. Pure. */
final class SwapFinder {
    /** A Service that has IPs, and requests an IP that is in use or a pool that is full. */
    record Candidate(AllocationRequest request, long revision, List<IpAddress> ips, String pool, Waiting waiting) {}

    /** The IPs that would meet a candidate's request, and the Services that must release them first. */
    record Move(Candidate candidate, List<IpAddress> target, List<ServiceKey> holders) {}

    private final Allocator allocator;
    private final Map<ServiceKey, Candidate> remaining;
    private final Map<String, Map<ServiceKey, Candidate>> remainingByPool = new HashMap<>();
    private final Map<ServiceKey, Move> moves = new TreeMap<>();

    SwapFinder(Allocator allocator, Map<ServiceKey, Candidate> candidates) {
        this.allocator = allocator;
        this.remaining = new LinkedHashMap<>(candidates);
        candidates.forEach((key, candidate) -> remainingIn(candidate.pool()).put(key, candidate));
    }

    /** Returns the moves of one swap; empty if there is none. */
    Map<ServiceKey, Move> find() {
        findMoves();
        Set<ServiceKey> visited = new HashSet<>();
        for (ServiceKey start : moves.keySet()) {
            Set<ServiceKey> path = new HashSet<>();
            ServiceKey key = start;
            for (; visited.add(key); key = moveOf(key).holders().getFirst()) {
                path.add(key);
            }
            if (path.contains(key)) {
                Map<ServiceKey, Move> swap = withAllHolders(key);
                if (areCompatible(swap)) {
                    return swap;
                }
            }
        }
        return Map.of();
    }

    /** Keeps the candidates whose target is held only by other candidates that are kept. */
    private void findMoves() {
        Map<ServiceKey, List<ServiceKey>> dependents = new HashMap<>();
        SequencedSet<ServiceKey> unchecked = new LinkedHashSet<>(remaining.keySet());
        while (!unchecked.isEmpty()) {
            ServiceKey key = unchecked.removeFirst();
            Candidate candidate = remaining.get(key);
            if (candidate == null) {
                continue;
            }
            Optional<Move> move = targets(candidate)
                    .map(ips -> new Move(candidate, ips, allocator.conflictingServices(candidate.request(), ips)))
                    .filter(one ->
                            !one.holders().isEmpty() && remaining.keySet().containsAll(one.holders()))
                    .findFirst();
            if (move.isPresent()) {
                moves.put(key, move.get());
                move.get()
                        .holders()
                        .forEach(holder -> dependents
                                .computeIfAbsent(holder, _ -> new ArrayList<>())
                                .add(key));
            } else {
                moves.remove(key);
                remaining.remove(key);
                remainingIn(candidate.pool()).remove(key);
                unchecked.addAll(dependents.getOrDefault(key, List.of()));
            }
        }
    }

    private Stream<List<IpAddress>> targets(Candidate candidate) {
        return switch (candidate.waiting()) {
            case Waiting.ForAddresses(List<IpAddress> addresses) -> Stream.of(addresses);
            case Waiting.ForPools awaited ->
                awaited.pools().stream()
                        .flatMap(pool -> remainingIn(pool).values().stream())
                        .map(Candidate::ips)
                        .filter(ips -> (awaited.families().preferDual()
                                        || awaited.families().sameAs(Families.of(ips)))
                                && ips.stream().noneMatch(allocator.skipped()::hasOtherOwner)
                                && allocator
                                        .allowedPoolOf(candidate.request(), ips)
                                        .isPresent());
            default -> Stream.empty();
        };
    }

    private Map<ServiceKey, Move> withAllHolders(ServiceKey first) {
        Map<ServiceKey, Move> swap = new TreeMap<>();
        Deque<ServiceKey> unvisited = new ArrayDeque<>(List.of(first));
        while (!unvisited.isEmpty()) {
            ServiceKey key = unvisited.removeFirst();
            if (swap.put(key, moveOf(key)) == null) {
                unvisited.addAll(moveOf(key).holders());
            }
        }
        return swap;
    }

    /** Returns whether the Services that have the same target can share it. */
    private static boolean areCompatible(Map<ServiceKey, Move> swap) {
        Map<IpAddress, List<AllocationRequest>> arriving = new HashMap<>();
        for (Move move : swap.values()) {
            AllocationRequest own = move.candidate().request();
            for (IpAddress ip : move.target()) {
                List<AllocationRequest> others = arriving.computeIfAbsent(ip, _ -> new ArrayList<>());
                if (!others.stream()
                        .allMatch(other -> other.sharing().sharesWith(own.sharing())
                                && Collections.disjoint(other.ports(), own.ports()))) {
                    return false;
                }
                others.add(own);
            }
        }
        return true;
    }

    private Map<ServiceKey, Candidate> remainingIn(String pool) {
        return remainingByPool.computeIfAbsent(pool, _ -> new LinkedHashMap<>());
    }

    private Move moveOf(ServiceKey key) {
        return Objects.requireNonNull(moves.get(key));
    }
}
