package dev.metallbj.controller.diagnosis.collect;

import dev.metallbj.controller.placement.ImageArchitectures;
import dev.metallbj.controller.placement.SpeakerWatch;
import dev.metallbj.controller.service.ServiceReconciler;
import dev.metallbj.controller.service.pool.ConfigSource;
import dev.metallbj.controller.service.watch.NodeAddresses;
import dev.metallbj.runtime.http.Health;
import dev.metallbj.runtime.kubernetes.model.Service;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The controller's permanent caches, and the settings that describe the installation. */
public record ControllerCaches(
        String namespace,
        String version,
        String loadBalancerClass,
        ImageArchitectures architectures,
        ServiceReconciler services,
        NodeAddresses nodes,
        SpeakerWatch speakers,
        ConfigSource<Service> pools,
        Supplier<String> valuesError,
        Supplier<List<String>> valuesObjects,
        Health health,
        BooleanSupplier awaitsLeaseExpiry,
        Supplier<Optional<Instant>> apiUnreachableSince) {}
