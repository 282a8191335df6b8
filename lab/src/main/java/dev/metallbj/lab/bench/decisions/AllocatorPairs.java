package dev.metallbj.lab.bench.decisions;

import dev.metallbj.controller.allocator.Allocation;
import dev.metallbj.controller.allocator.AllocationRequest;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.allocator.Assignment;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.allocator.ServicePort;
import dev.metallbj.controller.allocator.SharingKey;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** A JMH benchmark that allocates an IP to a Service and releases it. */
@State(Scope.Thread)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
public class AllocatorPairs {
    private static final AllocationRequest NEXT = applicant("next");

    /** JMH runs each value in a separate JVM. */
    @Param
    public AllocatorScenario circumstances = AllocatorScenario.SMALL;

    private final Allocator allocator = new Allocator();

    /** Fills the pool for the scenario. */
    @Setup
    public void occupy() {
        allocator.setPools(List.of(circumstances.pool()), Map.of("bench", Map.of()));
        int all = circumstances.inUse() * circumstances.step();
        for (int i = 0; i < all; i++) {
            give(applicant("service-" + i));
        }
        for (int i = 0; i < all; i++) {
            if (i % circumstances.step() != circumstances.step() - 1) {
                allocator.unassign(new ServiceKey("bench", "service-" + i));
            }
        }
        if (allocator.assignments().size() != circumstances.inUse()) {
            throw new IllegalStateException(allocator.assignments().size() + " addresses are in use");
        }
    }

    /** Allocates and releases one IP. The return value prevents dead code elimination. */
    @Benchmark
    public Allocation pair() {
        Allocation given = give(NEXT);
        allocator.unassign(NEXT.service());
        return given;
    }

    private Allocation give(AllocationRequest applicant) {
        Allocation given = allocator.allocate(applicant, circumstances.families());
        if (!(given instanceof Assignment)) {
            throw new IllegalStateException(circumstances.text() + ": no address for " + applicant.service());
        }
        return given;
    }

    private static AllocationRequest applicant(String name) {
        return new AllocationRequest(
                new ServiceKey("bench", name), Map.of(), List.of(new ServicePort("TCP", 80)), SharingKey.NONE);
    }
}
