package dev.metallbj.speaker.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.HomeNode;
import dev.metallbj.runtime.kubernetes.informer.Change;
import dev.metallbj.runtime.kubernetes.model.Service;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RevisionTrackerTest {
    private final RevisionTracker revisions = new RevisionTracker();

    @Test
    void tracksTheNewestObjectAndHomeNodeDecision() {
        assertNewest(0, 0);
        added(service(70, "node-1@40"));
        added(service(60, "node-2@50"));
        added(service(90, ""));
        assertNewest(90, 50);
        updated(service(90, ""), service(95, "node-1"));
        assertNewest(95, 95);
        added(service(0, "node-1@3"));
        assertNewest(95, 95);
    }

    @Test
    void revisionsGoBackAfterAnEtcdRestore() {
        added(service(9_000, "node-1@8000"));
        updated(service(9_000, "node-1@8000"), service(500, "node-1@400"));
        assertNewest(500, 400);
    }

    private void assertNewest(long object, long home) {
        assertEquals(object, revisions.newest());
        assertEquals(home, revisions.newestHome());
    }

    private void added(Service service) {
        revisions.accept(new Change<>(Change.Kind.ADDED, "a/web", service));
    }

    private void updated(Service before, Service service) {
        revisions.accept(new Change<>(Change.Kind.UPDATED, "a/web", service, Optional.of(before)));
    }

    private static Service service(long revision, String home) {
        Service service = new Service();
        service.setMetadata(new ObjectMetaBuilder()
                .withNamespace("a")
                .withName("web")
                .withResourceVersion(revision == 0 ? "opaque" : Long.toString(revision))
                .withAnnotations(Map.of(HomeNode.ANNOTATION, home))
                .build());
        service.keepForAnnouncing();
        return service;
    }
}
