package dev.metallbj.lab.product;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.apiserver.Binaries;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.component.LogLine;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.DoublePredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Restarts the API server, which then rejects watches and most lists with status 429 until its cache for the kind is
 * filled. One speaker runs throughout, and the other speaker and the controller also start during that time.
 */
@NeedsLab
@Tag("slow")
class ColdCacheIT {
    /** Covers the API server's delay before it fills a cache again, and the components' longest retry delay. */
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(60);

    private static final String STALE = "metallb_k8s_client_cache_stale_bool";
    private static final String REJECTIONS = "metallb_k8s_client_request_failures_total{reason=\"throttled\"}";

    /** The HTTP client repeats a read five times before the informer sees the failure. */
    private static final int REJECTIONS_PER_READ = 6;

    private static final String[] RESOURCES = Stream.of("ipaddresspools", "l2advertisements", "servicel2statuses")
            .map(plural -> "metallb.io/" + plural)
            .toArray(String[]::new);

    /** Only components that have seen the new pool and advertisement assign and announce this Service's IP. */
    private static final String SERVICE_WITH_POOL = """
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata: {name: NAME}
            spec: {addresses: [SERVICE_IP/32], autoAssign: false}
            ---
            apiVersion: metallb.io/v1beta1
            kind: L2Advertisement
            metadata: {name: NAME}
            spec:
              ipAddressPools: [NAME]
              nodeSelectors: [{matchLabels: {kubernetes.io/hostname: NODE}}]
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: NAME, annotations: {metallb.io/address-pool: NAME}}
            spec: {type: LoadBalancer, ports: [{port: 80}]}
            """;

    private record Announcement(String service, String ip, LabNode node) {}

    private final List<Announcement> announcements = new ArrayList<>();

    @AutoClose
    private ProductFixture product;

    private Lab lab;

    @BeforeEach
    void start() {
        assumeTrue(Binaries.find().etcdReportsWatchProgress(), "a cold cache needs etcd 3.5.13 or later");
        product = ProductFixture.start(Lab.builder().nodes(2).withoutDataPath());
        lab = product.lab();
        assumeTrue(lab.apiServer().minorVersion() >= 31, "a cold cache needs Kubernetes 1.31 or later");
    }

    @Test
    void bothComponentsKeepTheirIpsAndRecover() throws IOException {
        LabNode running = lab.nodes().get(0);
        LabNode restarted = lab.nodes().get(1);
        Announcement kept = createService(running);
        awaitAnnouncements();
        // The caches of the new CRDs were cold too, but so briefly that no component reports it.
        for (ComponentProcess component : components()) {
            List<String> messages =
                    component.log().stream().map(LogLine::message).toList();
            assertTrue(
                    messages.stream().noneMatch(text -> text.startsWith("cannot watch") || text.contains("code=429")),
                    () -> ProductFixture.log(component));
        }

        try (Closeable _ = restartWithColdCaches()) {
            components().forEach(component -> awaitMetric(component, STALE, stale -> stale == 1));
            components().forEach(component -> awaitMetric(component, REJECTIONS, count -> count > 0));
            lab.nodes().forEach(this::createService);
            product.awaitAnnouncedBy(kept.ip(), running, "eth0");
            assertTrue(
                    product.controller().isReady() && product.speaker(running).isReady());
        }
        awaitAnnouncements();

        try (Closeable _ = restartWithColdCaches()) {
            product.replaceController(ProjectFiles.dist());
            assertEquals(0, product.speaker(restarted).stop());
            for (ComponentProcess started : List.of(product.startSpeaker(restarted), product.controller())) {
                awaitMetric(started, REJECTIONS, count -> count > REJECTIONS_PER_READ);
            }
            lab.nodes().forEach(this::createService);
            product.awaitAnnouncedBy(kept.ip(), running, "eth0");
            assertEquals(List.of(kept.ip()), product.addresses(lab.namespace(), kept.service()));
        }
        product.awaitReady();
        awaitAnnouncements();
        assertEquals(
                List.of(),
                product.events(lab.namespace(), kept.service()).stream()
                        .filter(event -> !event.startsWith("IPAllocated") && !event.startsWith("nodeAssigned"))
                        .toList());
    }

    private List<ComponentProcess> components() {
        return Stream.concat(Stream.of(product.controller()), product.speakers().stream())
                .toList();
    }

    private Closeable restartWithColdCaches() throws IOException {
        Closeable cold = lab.apiServer().keepCachesCold(RESOURCES);
        lab.apiServer().kill();
        lab.apiServer().start();
        return cold;
    }

    private static void awaitMetric(ComponentProcess component, String series, DoublePredicate expected) {
        assertTrue(
                Await.every(Duration.ofMillis(500), RECOVERY_TIMEOUT, () -> hasMetric(component, series, expected)),
                () -> "unexpected value of " + series + "; " + ProductFixture.log(component));
    }

    private static boolean hasMetric(ComponentProcess component, String series, DoublePredicate expected) {
        try {
            return component.metrics().value(series).stream().anyMatch(expected);
        } catch (UncheckedIOException e) {
            return false; // The component is still starting.
        }
    }

    private Announcement createService(LabNode node) {
        int number = 128 + announcements.size();
        Announcement created = new Announcement("web-" + number, "198.51.100." + number, node);
        lab.apiServer()
                .manifests()
                .applyText(
                        SERVICE_WITH_POOL,
                        lab.namespace(),
                        Map.of("NAME", created.service(), "SERVICE_IP", created.ip(), "NODE", node.name()));
        product.serveEverywhere(lab.namespace(), created.service());
        announcements.add(created);
        return created;
    }

    private void awaitAnnouncements() {
        for (Announcement expected : announcements) {
            assertTrue(
                    Await.until(
                            RECOVERY_TIMEOUT,
                            () -> product.replyingNodes(expected.ip()).equals(Set.of(expected.node()))),
                    () -> "expected " + expected + "; " + ProductFixture.log(product.controller()) + "\n"
                            + ProductFixture.log(product.speaker(expected.node())));
        }
        components().forEach(component -> awaitMetric(component, STALE, stale -> stale == 0));
    }
}
