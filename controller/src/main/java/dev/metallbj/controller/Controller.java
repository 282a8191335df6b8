package dev.metallbj.controller;

import dev.metallbj.controller.ControllerFlags.WebhookMode;
import dev.metallbj.controller.home.ImageProcessors;
import dev.metallbj.controller.home.NodesWithoutImage;
import dev.metallbj.controller.home.SpeakerWatch;
import dev.metallbj.controller.lease.Leadership;
import dev.metallbj.controller.lease.Term;
import dev.metallbj.controller.operator.BackgroundScheduler;
import dev.metallbj.controller.pool.ConfigSource;
import dev.metallbj.controller.pool.OldConfigMap;
import dev.metallbj.controller.report.PoolReports;
import dev.metallbj.controller.rival.OtherControllers;
import dev.metallbj.controller.secret.MemberlistSecret;
import dev.metallbj.controller.service.ServiceReconciler;
import dev.metallbj.controller.service.thread.ReconcilerThread;
import dev.metallbj.controller.service.watch.NodeAddresses;
import dev.metallbj.controller.status.ProblemMetrics;
import dev.metallbj.controller.status.collect.ControllerCaches;
import dev.metallbj.controller.status.collect.SnapshotCollector;
import dev.metallbj.controller.values.ValuesObjects;
import dev.metallbj.runtime.access.ClusterAccess;
import dev.metallbj.runtime.cli.Arguments;
import dev.metallbj.runtime.cli.CommandLine;
import dev.metallbj.runtime.cli.CommonFlags;
import dev.metallbj.runtime.cli.StartupException;
import dev.metallbj.runtime.cli.UsageException;
import dev.metallbj.runtime.http.Health;
import dev.metallbj.runtime.http.HealthHttp;
import dev.metallbj.runtime.http.HttpPort;
import dev.metallbj.runtime.http.MetricsHttp;
import dev.metallbj.runtime.jvm.HeapAfterBurst;
import dev.metallbj.runtime.jvm.JvmSetup;
import dev.metallbj.runtime.kubernetes.Clients;
import dev.metallbj.runtime.kubernetes.EventRecorder;
import dev.metallbj.runtime.kubernetes.WatchRights;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.runtime.log.JsonLogging;
import dev.metallbj.runtime.metrics.ClientMetrics;
import dev.metallbj.runtime.metrics.Metrics;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The controller: gives Services of type LoadBalancer addresses. Everything is wired here, by hand.
 *
 * <p>{@link #start} returns at once; the API server may be absent and is waited for. {@link #close} ends all threads.
 */
public final class Controller implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Controller.class);

    /** The sign of life of the reconciler's thread; liveness allows 60 s. */
    private static final Duration HEARTBEAT = Duration.ofSeconds(5);

    /** The process ends within 2 s of SIGTERM: this, {@link #RELEASE}, and what the operator takes to stop. */
    private static final Duration LAST_WRITES = Duration.ofMillis(800);

    private static final Duration RELEASE = Duration.ofMillis(400);

    /** The Lease, in the operator's namespace. */
    private static final String LEASE = "metallb-controller";

    /** Two about each of 10,000 Services: a pool may take all their addresses away, or have none for them, at once. */
    private static final int EVENTS_WAITING = 20_000;

    private final Health health = new Health();
    private final Health.Condition cachesRead = health.condition("caches", "configuration not loaded yet");
    private final ReconcilerThread thread = new ReconcilerThread();
    private final BackgroundScheduler scheduler = new BackgroundScheduler(thread::after);
    private final HttpPort healthPort;
    private final HttpPort metricsPort;
    private final EventRecorder events;
    private final ServiceReconciler reconciler;
    private final WatchRights rights;
    private final SpeakerWatch speakers;
    private final NodesWithoutImage withoutImage;
    private final NodeAddresses nodes;
    private final Leadership leadership;
    private final OperatorRun operator;
    private final Optional<MemberlistSecret> memberlistSecret;
    private final Optional<ValuesObjects> valuesObjects;
    private final Optional<WebhookServer> webhooks;
    private final Optional<ServicesForWebhooks> webhooksOnly;
    private final Optional<StatusPagePort> statusPage;

    /**
     * Wires the parts and opens the ports; nothing is read from the API server yet.
     *
     * @param arguments as {@link #arguments} reads them
     * @param client is closed by {@link #close}
     * @throws UsageException when there is no namespace, or the times of leader election do not fit
     * @throws StartupException when a port cannot be opened
     */
    public Controller(Arguments arguments, KubernetesClient client) throws UsageException, StartupException {
        this(arguments, client, ControllerTimers.DEFAULT);
    }

    /** As {@link #Controller(Arguments, KubernetesClient)}, with other delays. */
    public Controller(Arguments arguments, KubernetesClient client, ControllerTimers timers)
            throws UsageException, StartupException {
        String namespace = CommonFlags.namespace(arguments, CommonFlags.SERVICE_ACCOUNT_NAMESPACE);
        // Before all that takes its time: with a small part of a CPU the rest is longer than the kubelet waits for the
        // first sign of life.
        healthPort = HealthHttp.start(arguments, health);
        Metrics metrics = new Metrics();
        metrics.withProcess("controller", version());
        Clients.exportMetrics(client, metrics);
        ClientMetrics clientMetrics = new ClientMetrics(metrics);
        events = new EventRecorder(
                client,
                "metallb-controller",
                arguments.get(CommonFlags.POD_NAME),
                metrics,
                Clock.systemUTC(),
                EVENTS_WAITING);
        PoolReports reports = new PoolReports(client, thread, namespace);
        ConfigSource<Service> configuration = new ConfigSource<>(namespace, thread, clientMetrics, reports);
        valuesObjects = valuesObjects(arguments, client, namespace);
        rights = new WatchRights(client);
        speakers = new SpeakerWatch(client, namespace);
        reconciler = new ServiceReconciler(
                arguments.get(CommonFlags.LB_CLASS),
                timers.reassignmentGracePeriod(),
                timers.homeCorrectionDelay(),
                arguments.get(ControllerFlags.ANNOTATION_COPIES),
                thread,
                configuration,
                speakers,
                new OldConfigMap(client, namespace, thread, scheduler),
                events,
                metrics,
                clientMetrics,
                reports);
        withoutImage = new NodesWithoutImage(arguments.get(ControllerFlags.PROCESSORS), events);
        nodes = new NodeAddresses(
                client,
                change -> {
                    speakers.nodeChanged(change);
                    withoutImage.nodeChanged(change);
                },
                reconciler::nodes);
        OtherControllers others = new OtherControllers(own(arguments, namespace), events, scheduler, reconciler);
        leadership = new Leadership(
                client,
                new Leadership.Names(namespace, LEASE, identity(arguments)),
                ControllerFlags.leaseSettings(arguments),
                leading(others),
                health);
        operator = new OperatorRun(client, thread, reconciler, new StartObstacle(client, namespace, scheduler));
        memberlistSecret = Optional.of(arguments.get(ControllerFlags.ML_SECRET_NAME))
                .filter(name -> !name.isEmpty())
                .map(name -> new MemberlistSecret.Names(namespace, name, arguments.get(ControllerFlags.DEPLOYMENT)))
                .map(names -> new MemberlistSecret(client, events, scheduler, names));
        WebhookMode mode = arguments.get(ControllerFlags.WEBHOOK_MODE);
        webhooksOnly =
                mode == WebhookMode.ONLYWEBHOOK ? Optional.of(new ServicesForWebhooks(client)) : Optional.empty();
        webhooks = mode == WebhookMode.DISABLED
                ? Optional.empty()
                : Optional.of(WebhookServer.open(arguments, client, namespace, health, this::services, nodes::all));
        SnapshotCollector collector = new SnapshotCollector(new ControllerCaches(
                namespace,
                version(),
                arguments.get(CommonFlags.LB_CLASS),
                new ImageProcessors(arguments.get(ControllerFlags.PROCESSORS)),
                reconciler,
                nodes,
                speakers,
                configuration,
                health));
        if (mode != WebhookMode.ONLYWEBHOOK) {
            metrics.beforeScrape(new ProblemMetrics(collector, metrics)::refresh);
        }
        metricsPort = MetricsHttp.start(arguments, metrics, () -> new ClusterAccess(client, MetricsHttp.PATH));
        statusPage = mode == WebhookMode.ONLYWEBHOOK || arguments.get(ControllerFlags.STATUS_PAGE_PORT) == 0
                ? Optional.empty()
                : Optional.of(new StatusPagePort(
                        arguments, client, collector, rights, own(arguments, namespace), timers.statusPageLinger()));
    }

    private Optional<ValuesObjects> valuesObjects(Arguments arguments, KubernetesClient client, String namespace) {
        // Who never leads never applies, and would wait for ever.
        boolean applies = arguments.get(ControllerFlags.WEBHOOK_MODE) != WebhookMode.ONLYWEBHOOK;
        return Optional.of(arguments.get(ControllerFlags.OBJECTS_CONFIGMAP))
                .filter(name -> applies && !name.isEmpty())
                .map(name -> new ValuesObjects(
                        client, namespace, name, events, health.condition("values", "not applied yet")));
    }

    /** What the values ask for is kept by the one that leads, also while it waits for another controller: who installs waits for those objects. */
    private Leadership.Listener leading(Leadership.Listener others) {
        return new Leadership.Listener() {
            @Override
            public void begun(Term term, Optional<String> lastWrite) {
                valuesObjects.ifPresent(values -> values.begun(term, lastWrite));
                withoutImage.begun();
                others.begun(term, lastWrite);
            }

            @Override
            public void ended(Term term) {
                valuesObjects.ifPresent(values -> values.ended(term));
                withoutImage.ended();
                others.ended(term);
            }
        };
    }

    private static OtherControllers.Own own(Arguments arguments, String namespace) {
        String pod = arguments.get(CommonFlags.POD_NAME);
        return new OtherControllers.Own(
                namespace,
                // Manifests that were made for MetalLB may not give the name; the kubelet does.
                pod.isEmpty() ? System.getenv().getOrDefault("HOSTNAME", "") : pod,
                arguments.get(ControllerFlags.DEPLOYMENT),
                arguments.get(CommonFlags.LB_CLASS));
    }

    /** A Pod's name stays when its container is restarted, and no two Pods share one. */
    private static String identity(Arguments arguments) {
        String pod = arguments.get(CommonFlags.POD_NAME);
        return pod.isEmpty() ? LEASE + "-" + UUID.randomUUID() : pod;
    }

    /** All as last seen. */
    private List<Service> services() {
        return webhooksOnly.map(ServicesForWebhooks::all).orElseGet(reconciler::services);
    }

    /** Runs the program; the process ends with what it returns. */
    public static void main(String[] args) {
        System.exit(ControllerFlags.commandLine().run(args, System.getenv(), System.out, System.err, Controller::run));
    }

    /**
     * Reads a command line, for those who run a controller inside another process.
     *
     * @throws UsageException for an unknown flag or a bad value
     */
    public static Arguments arguments(List<String> args, Map<String, String> environment) throws UsageException {
        return ControllerFlags.commandLine().parse(args, environment);
    }

    private static int run(Arguments arguments) throws UsageException, StartupException {
        JsonLogging.start(arguments.get(CommonFlags.LOG_LEVEL));
        Controller controller = new Controller(arguments, Clients.connect("metallb-controller"));
        CountDownLatch terminated = new CountDownLatch(1);
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            controller.close();
                            terminated.countDown();
                            // Without this the JVM would report the signal: 143 instead of 0.
                            Runtime.getRuntime().halt(CommandLine.OK);
                        },
                        "shutdown"));
        logStart(arguments);
        controller.start();
        try {
            terminated.await();
        } catch (InterruptedException unexpected) {
            Thread.currentThread().interrupt();
        }
        return CommandLine.OK;
    }

    private static void logStart(Arguments arguments) {
        LOG.atInfo()
                .addKeyValue("event", "started")
                .addKeyValue("version", version())
                .addKeyValue("lbClass", arguments.get(CommonFlags.LB_CLASS))
                .addKeyValue("namespace", arguments.get(CommonFlags.NAMESPACE))
                .addKeyValue("port", arguments.get(CommonFlags.PORT))
                .log("controller starting");
        JvmSetup.read().log(LOG);
        arguments.reportIgnored(LOG);
    }

    private static String version() {
        String version = Controller.class.getPackage().getImplementationVersion();
        return version == null ? "development" : version;
    }

    /** Begins to watch; returns at once, whether there is an API server or not. */
    public void start() {
        webhooks.ifPresent(WebhookServer::start);
        nodes.start(rights);
        if (webhooksOnly.isPresent()) {
            webhooksOnly.get().start(cachesRead::holds);
            return;
        }
        speakers.start(rights, reconciler::speakerChanged);
        Health.Loop loop = health.loop("reconciler");
        HeapAfterBurst heap = new HeapAfterBurst();
        thread.every(HEARTBEAT, () -> {
            loop.turned();
            heap.look();
        });
        operator.start(() -> reconciler.begin(() -> {
            cachesRead.holds();
            leadership.start();
        }));
        memberlistSecret.ifPresent(MemberlistSecret::start);
        valuesObjects.ifPresent(ValuesObjects::start);
    }

    /** What the probes report. */
    public Health health() {
        return health;
    }

    /** Whether it is the one of several controllers that decides about Services now. */
    public boolean leads() {
        return reconciler.leads();
    }

    /** The TCP port of the metrics; 0 = off. */
    public int metricsPort() {
        return metricsPort.port();
    }

    /** The TCP port of the webhooks; 0 = off. */
    public int webhookPort() {
        return webhooks.map(WebhookServer::port).orElse(0);
    }

    /** The TCP port of the status page, on loopback; 0 = off. */
    public int statusPagePort() {
        return statusPage.map(StatusPagePort::port).orElse(0);
    }

    /** Whether more is watched than addresses need, because somebody looks at the status page or has just looked. */
    public boolean isLookedAt() {
        return statusPage.filter(StatusPagePort::isWatching).isPresent();
    }

    /** Steps down, finishes the writes under way, gives the Lease back and ends, within 2 s. */
    @Override
    public void close() {
        cachesRead.fails("stopping");
        statusPage.ifPresent(StatusPagePort::close);
        rights.close();
        nodes.close();
        speakers.close();
        valuesObjects.ifPresent(ValuesObjects::close);
        webhooksOnly.ifPresent(ServicesForWebhooks::close);
        leadership.stepDown();
        scheduler.close();
        try {
            boolean finished = reconciler.finish(LAST_WRITES);
            leadership.close(finished, RELEASE);
        } catch (InterruptedException cutShort) {
            Thread.currentThread().interrupt();
        }
        // Before the client, or each Event that waits would fail once more and be complained about.
        events.close();
        operator.close();
        webhooks.ifPresent(WebhookServer::close);
        metricsPort.close();
        healthPort.close();
    }
}
