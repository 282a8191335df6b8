package dev.metallbj.controller.service.poolstatus;

import dev.metallbj.controller.allocator.PoolCounters;
import dev.metallbj.controller.leader.Term;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.runtime.report.BatchedWrites;
import dev.metallbj.runtime.report.StatusPatch;
import dev.metallbj.runtime.report.WritePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Keeps each pool's status equal to the allocator's counters, and restores a status that a user has edited or cleared.
 * Runs on the reconciler thread.
 */
final class PoolStatuses {

    private final BatchedWrites writes;
    private List<IPAddressPool> pools = List.of();
    private Map<String, PoolCounters> counters = Map.of();

    PoolStatuses(BatchedWrites.Scheduling machine) {
        this.writes = new BatchedWrites("status of a pool", machine, this::pendingWrites);
    }

    /** Starts a term. Nothing is written until {@link #counted} is called in that term. */
    void begin(Term term) {
        writes.begin(term);
    }

    /** Ends the term and discards the counters, which would be stale in the next one. */
    void end() {
        writes.end();
        counters = Map.of();
    }

    /** Updates the pools as they are stored, including their current status. */
    void poolsChanged(List<IPAddressPool> pools) {
        this.pools = pools;
        writes.changed();
    }

    /** Updates the counters. A pool that is not in effect has none and keeps its status. */
    void counted(Map<String, PoolCounters> counters) {
        this.counters = counters;
        writes.changed();
    }

    private List<StatusWrite> pendingWrites() {
        List<StatusWrite> differing = new ArrayList<>();
        for (IPAddressPool pool : pools) {
            PoolCounters counted = counters.get(pool.getMetadata().getName());
            if (counted != null && !status(counted).equals(pool.getStatus())) {
                differing.add(new StatusWrite(pool, status(counted)));
            }
        }
        return differing;
    }

    private static IPAddressPool.Status status(PoolCounters counted) {
        return IPAddressPool.Status.of(
                counted.assignedIpv4(), counted.assignedIpv6(), counted.availableIpv4(), counted.availableIpv6());
    }

    /** Sets every field of the status, so it replaces any previous content. */
    private record StatusWrite(IPAddressPool pool, IPAddressPool.Status status) implements BatchedWrites.Write {
        @Override
        public String object() {
            return pool.describe();
        }

        @Override
        public boolean send(WritePermission term) {
            return term.write(client -> StatusPatch.write(client, pool, status)).isPresent();
        }
    }
}
