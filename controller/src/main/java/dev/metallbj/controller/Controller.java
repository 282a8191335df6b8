package dev.metallbj.controller;

import dev.metallbj.controller.ControllerFlags.WebhookMode;
import dev.metallbj.controller.bootstrap.conflict.ConflictGuard;
import dev.metallbj.controller.bootstrap.secret.GossipSecretCreator;
import dev.metallbj.controller.bootstrap.values.ValuesReconciler;
import dev.metallbj.controller.diagnosis.ProblemMetrics;
import dev.metallbj.controller.diagnosis.collect.ControllerCaches;
import dev.metallbj.controller.diagnosis.collect.EndpointWatch;
import dev.metallbj.controller.diagnosis.collect.SnapshotCollector;
import dev.metallbj.controller.leader.Leadership;
import dev.metallbj.controller.leader.Term;
import dev.metallbj.controller.operator.BackgroundScheduler;
import dev.metallbj.controller.placement.ImageArchitectures;
import dev.metallbj.controller.placement.SpeakerWatch;
import dev.metallbj.controller.placement.UnsupportedNodeReporter;
import dev.metallbj.controller.service.ServiceReconciler;
import dev.metallbj.controller.service.pool.ConfigSource;
import dev.metallbj.controller.service.pool.LegacyConfigMap;
import dev.metallbj.controller.service.poolstatus.PoolReports;
import dev.metallbj.controller.service.thread.ReconcilerThread;
import dev.metallbj.controller.service.watch.NodeAddresses;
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
import dev.metallbj.runtime.jvm.HeapTrimmer;
import dev.metallbj.runtime.jvm.JvmSetup;
import dev.metallbj.runtime.kubernetes.Clients;
import dev.metallbj.runtime.kubernetes.events.EventRecorder;
import dev.metallbj.runtime.kubernetes.informer.WatchPermissions;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.runtime.log.JsonLogging;
import dev.metallbj.runtime.log.LogEvent;
import dev.metallbj.runtime.metrics.ClientMetrics;
import dev.metallbj.runtime.metrics.Metrics;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The controller, which assigns IPs to Services of type LoadBalancer. This class creates and connects all its parts.
 *
 * <p>{@link #start} returns immediately, and the parts wait for the API server. {@link #close} stops all threads.
 */
public final class Controller implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Controller.class);

    /** How often the reconciler thread reports to the liveness probe, which allows 60 s. */
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(5);

    /** This, {@link #LEASE_RELEASE_TIMEOUT} and stopping the operator must fit in the 2 s allowed after SIGTERM. */
    private static final Duration FINAL_WRITES_TIMEOUT = Duration.ofMillis(800);

    private static final Duration LEASE_RELEASE_TIMEOUT = Duration.ofMillis(400);

    /** Two Events for each of 10,000 Services, because one pool change can affect all of them at once. */
    private static final int MAX_QUEUED_EVENTS = 20_000;

    private final Health health = new Health();
    private final Health.Condition cachesSynced = health.condition("caches", "configuration not loaded yet");
    private final ReconcilerThread thread = new ReconcilerThread();
    private final BackgroundScheduler scheduler = new BackgroundScheduler(thread::after);
    private final HttpPort healthPort;
    private final HttpPort metricsPort;
    private final EventRecorder events;
    private final ServiceReconciler reconciler;
    private final WatchPermissions permissions;
    private final SpeakerWatch speakers;
    private final UnsupportedNodeReporter unsupportedNodes;
    private final NodeAddresses nodes;
    private final EndpointWatch endpoints;
    private final AssignedIpMetrics assignedIps;
    private final Leadership leadership;
    private final ServiceOperator operator;
    private final Optional<GossipSecretCreator> memberlistSecret;
    private final Optional<ValuesReconciler> valuesReconciler;
    private final Optional<WebhookServer> webhooks;
    private final Optional<WebhookServiceCache> webhookOnlyServices;
    private final Optional<StatusPageServer> statusPage;

    /**
     * Creates the parts and opens the ports, without contacting the API server.
     *
     * @param arguments the result of {@link #arguments}
     * @param client is closed by {@link #close}
     * @throws UsageException if the namespace is unknown or the Lease durations are inconsistent
     * @throws StartupException if a port cannot be opened
     */
    public Controller(Arguments arguments, KubernetesClient client) throws UsageException, StartupException {
        this(arguments, client, ControllerTimers.DEFAULT);
    }

    /** Like {@link #Controller(Arguments, KubernetesClient)}, with custom delays for tests. */
    public Controller(Arguments arguments, KubernetesClient client, ControllerTimers timers)
            throws UsageException, StartupException {
        String namespace = CommonFlags.namespace(arguments, CommonFlags.SERVICE_ACCOUNT_NAMESPACE);
        // Open the health port first. With a low CPU limit, the rest takes longer than the liveness probe allows.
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
                MAX_QUEUED_EVENTS);
        PoolReports reports = new PoolReports(client, thread, namespace);
        ConfigurationVerdicts verdicts = new ConfigurationVerdicts(reports);
        ConfigSource<Service> configuration = new ConfigSource<>(namespace, thread, clientMetrics, verdicts);
        valuesReconciler = newValuesReconciler(arguments, client, namespace, verdicts, configuration);
        permissions = new WatchPermissions(client);
        speakers = new SpeakerWatch(client, namespace);
        reconciler = new ServiceReconciler(
                arguments.get(CommonFlags.LB_CLASS),
                timers.reassignmentGracePeriod(),
                timers.homeCorrectionDelay(),
                arguments.get(ControllerFlags.ANNOTATION_COPIES),
                thread,
                configuration,
                speakers,
                () -> NodeAddresses.isForbidden(permissions),
                new LegacyConfigMap(client, namespace, thread, scheduler),
                events,
                metrics,
                clientMetrics,
                reports);
        unsupportedNodes = new UnsupportedNodeReporter(arguments.get(ControllerFlags.PROCESSORS), events);
        nodes = new NodeAddresses(
                client,
                change -> {
                    speakers.nodeChanged(change);
                    unsupportedNodes.nodeChanged(change);
                },
                reconciler::nodes);
        Clients.certificateAddresses(client).setListener(reconciler::apiServerIps);
        ConflictGuard conflictGuard =
                new ConflictGuard(replicaIdentity(arguments, namespace), events, scheduler, reconciler);
        leadership = new Leadership(
                client,
                new Leadership.LeaseNames(namespace, Leadership.LEASE_NAME, leaseIdentity(arguments)),
                ControllerFlags.leaseSettings(arguments),
                leaderTasks(conflictGuard),
                health);
        operator =
                new ServiceOperator(client, thread, reconciler, new StartupDiagnostics(client, namespace, scheduler));
        memberlistSecret = Optional.of(arguments.get(ControllerFlags.ML_SECRET_NAME))
                .filter(name -> !name.isEmpty())
                .map(name -> new GossipSecretCreator(client, events, scheduler, namespace, name));
        WebhookMode mode = arguments.get(ControllerFlags.WEBHOOK_MODE);
        webhookOnlyServices =
                mode == WebhookMode.ONLYWEBHOOK ? Optional.of(new WebhookServiceCache(client)) : Optional.empty();
        webhooks = mode == WebhookMode.DISABLED
                ? Optional.empty()
                : Optional.of(WebhookServer.open(
                        arguments, client, namespace, health, this::services, nodes::all, this::valuesObjects));
        SnapshotCollector collector = new SnapshotCollector(new ControllerCaches(
                namespace,
                version(),
                arguments.get(CommonFlags.LB_CLASS),
                new ImageArchitectures(arguments.get(ControllerFlags.PROCESSORS)),
                reconciler,
                nodes,
                speakers,
                configuration,
                () -> valuesReconciler.map(ValuesReconciler::error).orElse(""),
                this::valuesObjects,
                health,
                leadership::awaitsExpiry,
                () -> Clients.unreachableSince(client)));
        endpoints = new EndpointWatch(client);
        assignedIps = new AssignedIpMetrics(
                endpoints,
                permissions,
                arguments.get(CommonFlags.LB_CLASS),
                reconciler::services,
                configuration::effectiveConfig);
        if (mode != WebhookMode.ONLYWEBHOOK) {
            assignedIps.register(metrics);
            metrics.beforeScrape(new ProblemMetrics(collector, endpoints, metrics)::refresh);
        }
        metricsPort = MetricsHttp.start(arguments, metrics, () -> new ClusterAccess(client, MetricsHttp.PATH));
        statusPage = mode == WebhookMode.ONLYWEBHOOK || arguments.get(ControllerFlags.STATUS_PAGE_PORT) == 0
                ? Optional.empty()
                : Optional.of(new StatusPageServer(
                        arguments,
                        client,
                        collector,
                        endpoints,
                        permissions,
                        replicaIdentity(arguments, namespace),
                        webhooks.flatMap(WebhookServer::caBundleCheck),
                        timers.statusPageLinger()));
    }

    private Optional<ValuesReconciler> newValuesReconciler(
            Arguments arguments,
            KubernetesClient client,
            String namespace,
            ConfigurationVerdicts verdicts,
            ConfigSource<Service> configuration) {
        // A webhook-only controller never leads, so it would never become ready.
        boolean applies = arguments.get(ControllerFlags.WEBHOOK_MODE) != WebhookMode.ONLYWEBHOOK;
        return Optional.of(arguments.get(ControllerFlags.OBJECTS_CONFIGMAP))
                .filter(name -> applies && !name.isEmpty())
                .map(name -> new ValuesReconciler(
                        client,
                        new ResourceID(name, namespace),
                        thread::after,
                        events,
                        health.condition("values", "not applied yet"),
                        problems -> thread.execute(() -> verdicts.valuesValidated(problems)),
                        pools -> thread.execute(() -> configuration.expect(pools))));
    }

    private List<String> valuesObjects() {
        return valuesReconciler.map(ValuesReconciler::objects).orElse(List.of());
    }

    /**
     * Notifies the parts that run only on the leader. The chart values are applied even while a conflicting controller
     * blocks allocation, because {@code helm install --wait} waits for their objects.
     */
    private Leadership.Listener leaderTasks(Leadership.Listener conflictGuard) {
        return new Leadership.Listener() {
            @Override
            public void onTermStarted(Term term, Optional<String> lastWrite) {
                valuesReconciler.ifPresent(values -> values.onTermStarted(term, lastWrite));
                unsupportedNodes.begun();
                conflictGuard.onTermStarted(term, lastWrite);
            }

            @Override
            public void onTermEnded(Term term) {
                valuesReconciler.ifPresent(values -> values.onTermEnded(term));
                unsupportedNodes.ended();
                conflictGuard.onTermEnded(term);
            }
        };
    }

    private static ConflictGuard.ControllerIdentity replicaIdentity(Arguments arguments, String namespace) {
        String pod = arguments.get(CommonFlags.POD_NAME);
        return new ConflictGuard.ControllerIdentity(
                namespace,
                // MetalLB's manifests may not pass the Pod's name, but the kubelet sets it as the host name.
                pod.isEmpty() ? System.getenv().getOrDefault("HOSTNAME", "") : pod,
                arguments.get(ControllerFlags.DEPLOYMENT),
                arguments.get(CommonFlags.LB_CLASS));
    }

    /** Returns this replica's identity in the Lease. A Pod's name is unique and survives a container restart. */
    private static String leaseIdentity(Arguments arguments) {
        String pod = arguments.get(CommonFlags.POD_NAME);
        return pod.isEmpty() ? Leadership.LEASE_NAME + "-" + UUID.randomUUID() : pod;
    }

    /** Returns the cached Services. */
    private List<Service> services() {
        return webhookOnlyServices.map(WebhookServiceCache::all).orElseGet(reconciler::services);
    }

    /** Runs the controller until the process is terminated. */
    public static void main(String[] args) {
        System.exit(ControllerFlags.commandLine().run(args, System.getenv(), System.out, System.err, Controller::run));
    }

    /**
     * Parses a command line, for callers that embed a controller in another process.
     *
     * @throws UsageException for an unknown flag or an invalid value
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
                            // Exit with 0. After SIGTERM, the JVM would otherwise exit with 143.
                            Runtime.getRuntime().halt(CommandLine.OK);
                        },
                        "shutdown"));
        logStart(arguments);
        controller.start();
        HeapTrimmer heap = new HeapTrimmer(() -> controller.services().size(), System::gc, 0);
        try {
            while (!terminated.await(HeapTrimmer.CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                // A throttled start would pause several times while the caches fill.
                if (controller.cachesSynced.isMet()) {
                    heap.trimIfNeeded();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return CommandLine.OK;
    }

    private static void logStart(Arguments arguments) {
        LOG.atInfo()
                .addKeyValue("event", LogEvent.STARTED)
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

    /** Starts the watches and returns without waiting for the API server. */
    public void start() {
        webhooks.ifPresent(WebhookServer::start);
        nodes.start(permissions);
        if (webhookOnlyServices.isPresent()) {
            webhookOnlyServices.get().start(cachesSynced::holds);
            return;
        }
        speakers.start(permissions, reconciler::speakerChanged, reconciler::gateways, reconciler::interfaceIps);
        Health.Loop loop = health.loop("reconciler");
        thread.every(HEARTBEAT_INTERVAL, loop::heartbeat);
        operator.start(() -> reconciler.begin(() -> {
            assignedIps.start();
            cachesSynced.holds();
            leadership.start();
        }));
        memberlistSecret.ifPresent(GossipSecretCreator::start);
        valuesReconciler.ifPresent(ValuesReconciler::start);
    }

    /** Returns the state that the liveness and readiness probes report. */
    public Health health() {
        return health;
    }

    /** Returns whether this replica is the leader and assigns IPs. */
    public boolean leads() {
        return reconciler.isLeader();
    }

    /** Returns the metrics port, or 0 if it is disabled. */
    public int metricsPort() {
        return metricsPort.port();
    }

    /** Returns the webhook port, or 0 if it is disabled. */
    public int webhookPort() {
        return webhooks.map(WebhookServer::port).orElse(0);
    }

    /** Returns whether the status page's on-demand watches are open. */
    public boolean isStatusPageWatching() {
        return statusPage.filter(StatusPageServer::isWatching).isPresent();
    }

    /** Steps down, finishes the writes in flight, releases the Lease and stops, all within 2 s. */
    @Override
    public void close() {
        cachesSynced.fails("stopping");
        statusPage.ifPresent(StatusPageServer::close);
        permissions.close();
        endpoints.close();
        nodes.close();
        speakers.close();
        valuesReconciler.ifPresent(ValuesReconciler::close);
        webhookOnlyServices.ifPresent(WebhookServiceCache::close);
        leadership.stepDown();
        scheduler.close();
        try {
            boolean finished = reconciler.finish(FINAL_WRITES_TIMEOUT);
            leadership.close(finished, LEASE_RELEASE_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        // Close the recorder before the client. Otherwise each queued Event would fail and log a warning.
        events.close();
        operator.close();
        webhooks.ifPresent(WebhookServer::close);
        metricsPort.close();
        healthPort.close();
    }
}
