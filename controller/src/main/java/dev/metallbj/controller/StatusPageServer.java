package dev.metallbj.controller;

import dev.metallbj.controller.bootstrap.conflict.ConflictGuard;
import dev.metallbj.controller.diagnosis.OnDemandStatus;
import dev.metallbj.controller.diagnosis.StatusHandler;
import dev.metallbj.controller.diagnosis.collect.EndpointWatch;
import dev.metallbj.controller.diagnosis.collect.InstallationPoller;
import dev.metallbj.controller.diagnosis.collect.OnDemandWatches;
import dev.metallbj.controller.diagnosis.collect.SnapshotCollector;
import dev.metallbj.controller.webhook.certificate.CaBundleCheck;
import dev.metallbj.runtime.cli.Arguments;
import dev.metallbj.runtime.cli.StartupException;
import dev.metallbj.runtime.http.HttpPort;
import dev.metallbj.runtime.kubernetes.informer.WatchPermissions;
import dev.metallbj.runtime.log.LogEvent;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the loopback port of the status page and the plugin. */
final class StatusPageServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StatusPageServer.class);

    private final OnDemandStatus status;
    private final HttpPort port;

    /**
     * If the port cannot be opened, the controller runs without the page.
     *
     * @param webhookCa empty if this controller does not manage the webhook's certificate
     * @param linger how long the page's watches stay open after its last request
     */
    StatusPageServer(
            Arguments arguments,
            KubernetesClient client,
            SnapshotCollector collector,
            EndpointWatch endpoints,
            WatchPermissions permissions,
            ConflictGuard.ControllerIdentity own,
            Optional<CaBundleCheck> webhookCa,
            Duration linger) {
        int number = arguments.get(ControllerFlags.STATUS_PAGE_PORT);
        status = new OnDemandStatus(
                client,
                collector,
                () -> new OnDemandWatches(
                        client,
                        own.namespace(),
                        permissions,
                        new InstallationPoller(client, own, webhookCa),
                        endpoints),
                portForwardCommand(own, number),
                linger);
        port = open(number, new StatusHandler(status));
    }

    private static HttpPort open(int number, StatusHandler handler) {
        try {
            return HttpPort.openOnLoopback(ControllerFlags.STATUS_PAGE_PORT, number, handler::at, handler::isSlow);
        } catch (StartupException e) {
            LOG.atWarn()
                    .addKeyValue("event", LogEvent.NO_STATUS_PAGE)
                    .log("the status page is unavailable: " + e.getMessage());
            return HttpPort.off();
        }
    }

    private static String portForwardCommand(ConflictGuard.ControllerIdentity own, int number) {
        // A Pod's name is that of its Deployment plus two suffixes.
        String deployment = own.deployment().isEmpty() ? own.pod().replaceFirst("-[^-]*-[^-]*$", "") : own.deployment();
        return "kubectl -n " + own.namespace() + " port-forward deployment/" + deployment + " " + number;
    }

    /** Returns the TCP port, or 0 if it is not open. */
    int port() {
        return port.port();
    }

    /** Returns whether the on-demand watches are open. */
    boolean isWatching() {
        return status.isWatching();
    }

    @Override
    public void close() {
        port.close();
        status.close();
    }
}
