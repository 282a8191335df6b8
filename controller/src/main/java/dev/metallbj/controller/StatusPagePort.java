package dev.metallbj.controller;

import dev.metallbj.controller.certificate.AuthorityCheck;
import dev.metallbj.controller.certificate.ServiceHost;
import dev.metallbj.controller.doctor.Doctor;
import dev.metallbj.controller.doctor.examine.Examiner;
import dev.metallbj.controller.overview.Finding;
import dev.metallbj.controller.overview.Observed;
import dev.metallbj.controller.overview.watch.Inspector;
import dev.metallbj.controller.overview.watch.Onlookers;
import dev.metallbj.controller.overview.watch.Sources;
import dev.metallbj.controller.page.StatusPage;
import dev.metallbj.controller.rival.OtherControllers;
import dev.metallbj.runtime.cli.Arguments;
import dev.metallbj.runtime.cli.StartupException;
import dev.metallbj.runtime.http.HttpPort;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The port of the status page, and what answers there. */
final class StatusPagePort implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StatusPagePort.class);

    private final Onlookers onlookers;
    private final HttpPort port;

    /**
     * Opens it. Where that fails there is no page, and everything else goes on: addresses matter more.
     *
     * @param sources what the page shows
     * @param own this controller
     * @param linger how long the page's watches stay open after its last request
     */
    StatusPagePort(Arguments arguments, Sources sources, OtherControllers.Own own, Duration linger) {
        Optional<AuthorityCheck> authority = keepsCertificate(arguments)
                ? Optional.of(new AuthorityCheck(
                        sources.client(),
                        new ServiceHost(sources.namespace(), arguments.get(ControllerFlags.CERT_SERVICE_NAME)),
                        arguments.get(ControllerFlags.WEBHOOK_SECRET)))
                : Optional.empty();
        onlookers = new Onlookers(
                sources,
                changed -> inspector(new Examiner(
                        sources.client(), own, arguments.get(ControllerFlags.PROCESSORS), authority, changed)),
                linger);
        int number = arguments.get(ControllerFlags.STATUS_PAGE_PORT);
        port = open(number, new StatusPage(onlookers, sources.version(), reopen(own, number)));
    }

    private static boolean keepsCertificate(Arguments arguments) {
        return arguments.get(ControllerFlags.WEBHOOK_MODE) == ControllerFlags.WebhookMode.ENABLED
                && !arguments.get(ControllerFlags.DISABLE_CERT_ROTATION);
    }

    private static HttpPort open(int number, StatusPage page) {
        try {
            return HttpPort.openOnLoopback(ControllerFlags.STATUS_PAGE_PORT, number, page::at);
        } catch (StartupException taken) {
            LOG.atWarn()
                    .addKeyValue("event", "noStatusPage")
                    .log("the status page is unavailable: " + taken.getMessage());
            return HttpPort.off();
        }
    }

    /** A Pod of a Deployment has two more parts in its name. */
    private static String reopen(OtherControllers.Own own, int number) {
        String deployment = own.deployment().isEmpty() ? own.pod().replaceFirst("-[^-]*-[^-]*$", "") : own.deployment();
        return "kubectl -n " + own.namespace() + " port-forward deployment/" + deployment + " " + number;
    }

    private static Inspector inspector(Examiner examiner) {
        Doctor doctor = new Doctor(examiner::latest);
        examiner.start();
        return new Inspector() {
            @Override
            public List<Finding> findings(Observed seen) {
                return doctor.findings(seen);
            }

            @Override
            public void awaitFirst(Duration limit) throws InterruptedException {
                examiner.awaitFirst(limit);
            }

            @Override
            public void close() {
                examiner.close();
            }
        };
    }

    /** The TCP port; 0 = there is none. */
    int port() {
        return port.port();
    }

    /** Whether anything is watched because somebody looks, or has just looked. */
    boolean isWatching() {
        return onlookers.isWatching();
    }

    @Override
    public void close() {
        port.close();
        onlookers.close();
    }
}
