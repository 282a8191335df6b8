package dev.metallbj.controller.diagnosis;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.check.Diagnosis;
import dev.metallbj.controller.diagnosis.render.Overview;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.DataGap.Topic;
import dev.metallbj.controller.diagnosis.snapshot.EventInfo;
import dev.metallbj.controller.diagnosis.snapshot.UnmanagedService;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Provides the cluster's status to the HTTP handlers. Any thread; a call may take seconds. */
public interface StatusSource {
    /** Returns the page's changes since a revision, or everything if the revision is unknown. */
    Overview overview(String revision) throws InterruptedException;

    /** Diagnoses the cluster, and waits for the result of conditions that are in their grace period. */
    Diagnosis diagnose() throws InterruptedException;

    /** Diagnoses the cluster without waiting for grace periods. It suits the page, which asks again. */
    default Diagnosis diagnoseAtOnce() throws InterruptedException {
        return diagnose();
    }

    /** Returns a snapshot of the permanent caches, without starting any watch. */
    ClusterSnapshot cached();

    /** Returns the permanent caches that have not been listed yet, without taking a snapshot. */
    Set<Topic> unloaded();

    /** Returns the Events of a Service, newest first. */
    List<EventInfo> events(ServiceKey service);

    /** Returns the Service if it exists and this installation ignores it. */
    Optional<UnmanagedService> unmanaged(ServiceKey service);
}
