package dev.metallbj.runtime.kubernetes;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.runtime.cli.StartupException;
import dev.metallbj.runtime.kubernetes.http.ApiHttpClientFactory;
import dev.metallbj.runtime.kubernetes.http.ApiTimeouts;
import dev.metallbj.runtime.kubernetes.model.EndpointSlice;
import dev.metallbj.runtime.kubernetes.model.Lease;
import dev.metallbj.runtime.kubernetes.model.Namespace;
import dev.metallbj.runtime.kubernetes.model.Node;
import dev.metallbj.runtime.kubernetes.model.Pod;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.runtime.kubernetes.watch.StaleCacheReporter;
import dev.metallbj.runtime.kubernetes.watch.WatchSupervisor;
import dev.metallbj.runtime.metrics.Metrics;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.client.utils.TokenRefreshInterceptor;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Makes the client of the API server in the shape that fits into 100 MiB. */
public final class Clients {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    /** Where a Pod finds its token, unless the client's own variable names another file. */
    private static final String SERVICE_ACCOUNT_TOKEN = "/var/run/secrets/kubernetes.io/serviceaccount/token";

    private static final String TOKEN_VARIABLE = "KUBERNETES_AUTH_SERVICEACCOUNT_TOKEN";

    private static final String TRUST_STORE = "javax.net.ssl.trustStore";

    /** Watches come back after this, then twice as long each time; the client's cap is 32 times as long, here 8 s. */
    private static final Duration RECONNECT = Duration.ofMillis(250);

    /**
     * Classes by which the untyped objects in a watch are read. Without Status a watch would not understand 410 Gone and ask for the same lost version
     * for ever. The slim ones stand in for the client's own: never watch those through the same client.
     */
    private static final List<Class<? extends KubernetesResource>> KNOWN = List.of(
            Status.class, Service.class, EndpointSlice.class, Node.class, Namespace.class, Pod.class, Lease.class);

    private Clients() {}

    /**
     * Connects as KUBECONFIG says, else as the service account of the Pod. No request is made: the API server may be absent.
     *
     * @param program goes into the User-Agent, for example {@code metallb-speaker}
     * @throws StartupException when there is neither, or it cannot be read
     */
    public static KubernetesClient connect(String program) throws StartupException {
        Map<String, String> environment = System.getenv();
        requireAccess(
                environment.getOrDefault("KUBECONFIG", ""),
                Path.of(environment.getOrDefault(TOKEN_VARIABLE, SERVICE_ACCOUNT_TOKEN)));
        // Finds the same again, and does so when a token has expired.
        Config config = new ConfigBuilder().build();
        if (config.getCaCertFile() != null || config.getCaCertData() != null) {
            trustNobodyElse();
        }
        return connect(config, program);
    }

    /**
     * The client adds the cluster's authority to the 145 that come with the JDK. Who names one means that one, as with {@code kubectl}; and the others
     * would have to be parsed at each start.
     */
    private static void trustNobodyElse() {
        if (System.getProperty(TRUST_STORE) == null) {
            System.setProperty(TRUST_STORE, "NONE");
        }
    }

    /** The client itself would fall back to an address of its own without a word. */
    static void requireAccess(String kubeconfig, Path token) throws StartupException {
        if (kubeconfig.isEmpty()) {
            if (!Files.isReadable(token)) {
                throw new StartupException(
                        "no access to the API server: set KUBECONFIG=FILE, or run with a service account (" + token
                                + ")");
            }
            return;
        }
        // A list of files is allowed; the client takes the first.
        File first = new File(kubeconfig.split(File.pathSeparator, -1)[0]);
        try {
            if (!first.isFile()) {
                throw new StartupException("KUBECONFIG=" + kubeconfig + ": the file " + first + " does not exist");
            }
            Config read = Config.fromKubeconfig(first);
            if (read.getCurrentContext() == null) {
                throw new StartupException(
                        "KUBECONFIG=" + kubeconfig + ": set its current-context to a context that exists");
            }
        } catch (RuntimeException malformed) {
            throw new StartupException("KUBECONFIG=" + kubeconfig + ": " + Causes.line(malformed), malformed);
        }
    }

    /** Creates a client with a given configuration, for tests. */
    public static KubernetesClient connect(Config config, String component) {
        return connect(config, component, ApiTimeouts.DEFAULT);
    }

    /** Creates a client with a given configuration and timeouts, for tests. */
    public static KubernetesClient connect(Config original, String component, ApiTimeouts timeouts) {
        Config config = configure(original, component, timeouts);
        ApiHttpClientFactory factory = new ApiHttpClientFactory(config, timeouts);
        WatchSupervisor watches = new WatchSupervisor(timeouts, factory::runOnReader);
        // Later interceptors see a response body earlier: it is decompressed, then filtered, so that lists and watches
        // keep the same fields, and then escaped.
        List<Interceptor> interceptors = List.of(
                new Listings(),
                watches,
                new StaleCacheReporter(timeouts),
                new AsciiWatches(),
                new LeanAnswers(),
                new CompressedLists(),
                new RequestMetricsInterceptor());
        KubernetesClient client = new KubernetesClientBuilder()
                .withConfig(config)
                .withHttpClientFactory(factory)
                .withHttpClientBuilderConsumer(http -> {
                    http.addOrReplaceInterceptor(TokenRefreshInterceptor.NAME, new TokenRenewalInterceptor(config));
                    for (Interceptor interceptor : interceptors) {
                        http.addOrReplaceInterceptor(interceptor.getClass().getName(), interceptor)
                                .tag(interceptor);
                    }
                })
                .withKubernetesSerialization(serialization())
                .withTaskExecutorSupplier(new CallbackThread())
                .build();
        watches.attachTo(client);
        return client;
    }

    /**
     * Registers the metrics about a client's requests and caches. They include the clients derived from it.
     *
     * @throws IllegalArgumentException if this class did not create the client
     */
    public static void exportMetrics(KubernetesClient client, Metrics metrics) {
        interceptor(client, RequestMetricsInterceptor.class).exportTo(metrics);
        interceptor(client, StaleCacheReporter.class).exportTo(metrics);
    }

    /** Returns one of a client's interceptors. Throws if this class did not create the client. */
    static <T extends Interceptor> T interceptor(KubernetesClient client, Class<T> type) {
        T interceptor = client.getHttpClient() instanceof Interceptor.RequestTags tags ? tags.getTag(type) : null;
        if (interceptor == null) {
            throw new IllegalArgumentException("the client was not created by Clients.connect");
        }
        return interceptor;
    }

    private static Config configure(Config config, String component, ApiTimeouts timeouts) {
        return new ConfigBuilder(config)
                .withUserAgent(component)
                .withRequestTimeout((int) timeouts.response().toMillis())
                .withConnectionTimeout((int) CONNECT_TIMEOUT.toMillis())
                // Whoever asked decides whether and when to ask again; a retry below would hide a lost race or a lost
                // lease.
                .withRequestRetryBackoffLimit(0)
                .withWatchReconnectInterval((int) RECONNECT.toMillis())
                .withWatchReconnectLimit(-1)
                .withOnlyHttpWatches(true)
                // Over HTTP/2 one in fifty answers 410 Gone to a watch ends in a deadlock: the client cancels the
                // stream under its own lock
                // while the JDK (25), under the stream's lock, tells it that the stream has ended. Nothing is read from
                // then on.
                .withHttp2Disable(true)
                .build();
    }

    /** Knows only the classes that are asked for by name, instead of searching the class path for all of Kubernetes. */
    static KubernetesSerialization serialization() {
        ObjectMapper mapper = new ObjectMapper().registerModule(new SharedStrings());
        KubernetesSerialization serialization = new KubernetesSerialization(mapper, false);
        KNOWN.forEach(serialization::registerKubernetesResource);
        return serialization;
    }
}
