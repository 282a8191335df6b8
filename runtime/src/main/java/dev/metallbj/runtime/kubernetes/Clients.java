package dev.metallbj.runtime.kubernetes;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.runtime.cli.StartupException;
import dev.metallbj.runtime.kubernetes.filter.GzipInterceptor;
import dev.metallbj.runtime.kubernetes.filter.MetadataFilterInterceptor;
import dev.metallbj.runtime.kubernetes.filter.WatchEscapingInterceptor;
import dev.metallbj.runtime.kubernetes.http.ApiHttpClientFactory;
import dev.metallbj.runtime.kubernetes.http.ApiProxy;
import dev.metallbj.runtime.kubernetes.http.ApiTimeouts;
import dev.metallbj.runtime.kubernetes.http.CertificateAddresses;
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
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Creates Kubernetes clients that are configured for low memory use and for recovery from outages. Thread-safe. */
public final class Clients {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    /** The Pod's token file, unless {@link #TOKEN_VARIABLE} names another one. */
    private static final String SERVICE_ACCOUNT_TOKEN = "/var/run/secrets/kubernetes.io/serviceaccount/token";

    private static final String TOKEN_VARIABLE = "KUBERNETES_AUTH_SERVICEACCOUNT_TOKEN";

    private static final String TRUST_STORE = "javax.net.ssl.trustStore";

    /** The first delay before a watch reconnects. fabric8 doubles it up to 32 times this value, which is 8 s. */
    private static final Duration WATCH_RECONNECT_INTERVAL = Duration.ofMillis(250);

    /**
     * The classes for deserializing watch events. Without Status, a watch would not recognize 410 Gone and would
     * request the same expired resourceVersion forever. The slim models replace fabric8's classes of the same kind, so
     * never watch those through this client.
     */
    private static final List<Class<? extends KubernetesResource>> WATCHED_TYPES = List.of(
            Status.class, Service.class, EndpointSlice.class, Node.class, Namespace.class, Pod.class, Lease.class);

    private Clients() {}

    /**
     * Creates a client from KUBECONFIG, or else from the Pod's service account. It sends no request, so the API server
     * may be down.
     *
     * @param component the User-Agent, for example {@code metallb-speaker}
     * @throws StartupException if neither source exists, if it cannot be read, or if the proxy is not supported
     */
    public static KubernetesClient connect(String component) throws StartupException {
        Map<String, String> environment = System.getenv();
        Optional<Config> kubeconfig = requireAccess(
                environment.getOrDefault("KUBECONFIG", ""),
                Path.of(environment.getOrDefault(TOKEN_VARIABLE, SERVICE_ACCOUNT_TOKEN)));
        // fabric8 finds the same source, and reads it again when a token expires.
        Config config = new ConfigBuilder().build();
        if (config.getCaCertFile() != null || config.getCaCertData() != null) {
            trustOnlyClusterCa();
        }
        // As in client-go, the kubeconfig's proxy-url takes precedence over the environment.
        Optional<String> proxyUrl =
                kubeconfig.map(read -> read.getHttpsProxy() != null ? read.getHttpsProxy() : read.getHttpProxy());
        Optional<ApiProxy> proxy = proxyUrl.isPresent()
                ? ApiProxy.parse("proxy-url", proxyUrl.get())
                : ApiProxy.fromEnvironment(environment, URI.create(config.getMasterUrl()));
        return connect(config, component, ApiTimeouts.DEFAULT, proxy);
    }

    /**
     * Makes the client trust only the cluster's CA, as {@code kubectl} does. fabric8 would also trust the JDK's 145
     * CAs, and parse them at every start.
     */
    private static void trustOnlyClusterCa() {
        if (System.getProperty(TRUST_STORE) == null) {
            System.setProperty(TRUST_STORE, "NONE");
        }
    }

    /**
     * Checks that credentials exist, because fabric8 would silently fall back to a default address.
     *
     * @return the settings in the kubeconfig, if one is used
     */
    static Optional<Config> requireAccess(String kubeconfig, Path token) throws StartupException {
        if (kubeconfig.isEmpty()) {
            if (!Files.isReadable(token)) {
                throw new StartupException(
                        "no access to the API server: set KUBECONFIG=FILE, or run with a service account (" + token
                                + ")");
            }
            return Optional.empty();
        }
        // KUBECONFIG may list several files. fabric8 uses the first.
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
            return Optional.of(read);
        } catch (RuntimeException e) {
            throw new StartupException("KUBECONFIG=" + kubeconfig + ": " + Causes.line(e), e);
        }
    }

    /** Creates a client with a given configuration, for tests. */
    public static KubernetesClient connect(Config config, String component) {
        return connect(config, component, ApiTimeouts.DEFAULT);
    }

    /** Creates a client with a given configuration and timeouts, for tests. */
    public static KubernetesClient connect(Config config, String component, ApiTimeouts timeouts) {
        return connect(config, component, timeouts, Optional.empty());
    }

    private static KubernetesClient connect(
            Config original, String component, ApiTimeouts timeouts, Optional<ApiProxy> proxy) {
        Config config = configure(original, component, timeouts);
        ApiHttpClientFactory factory = new ApiHttpClientFactory(config, timeouts, proxy);
        WatchSupervisor watches = new WatchSupervisor(timeouts, factory::runOnReader);
        // Later interceptors see a response body earlier: it is decompressed, then filtered, so that lists and watches
        // keep the same fields, and then escaped.
        List<Interceptor> interceptors = List.of(
                new Listings(),
                watches,
                new StaleCacheReporter(timeouts),
                new WatchEscapingInterceptor(),
                new MetadataFilterInterceptor(),
                new GzipInterceptor(),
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
        tag(client, RequestMetricsInterceptor.class).exportTo(metrics);
        tag(client, StaleCacheReporter.class).exportTo(metrics);
    }

    /**
     * Returns the time of the API server's last useful response, if all of a client's requests have been failing since.
     *
     * @throws IllegalArgumentException if this class did not create the client
     */
    public static Optional<Instant> unreachableSince(KubernetesClient client) {
        return tag(client, StaleCacheReporter.class).unreachableSince();
    }

    /**
     * Returns the tracker of the IPs in the certificate of a client's API server.
     *
     * @throws IllegalArgumentException if this class did not create the client
     */
    public static CertificateAddresses certificateAddresses(KubernetesClient client) {
        return tag(client, CertificateAddresses.class);
    }

    /** Returns one of a client's interceptors or other tags. Throws if this class did not create the client. */
    static <T> T tag(KubernetesClient client, Class<T> type) {
        T tag = client.getHttpClient() instanceof Interceptor.RequestTags tags ? tags.getTag(type) : null;
        if (tag == null) {
            throw new IllegalArgumentException("the client was not created by Clients.connect");
        }
        return tag;
    }

    private static Config configure(Config config, String component, ApiTimeouts timeouts) {
        return new ConfigBuilder(config)
                .withUserAgent(component)
                .withRequestTimeout((int) timeouts.response().toMillis())
                .withConnectionTimeout((int) CONNECT_TIMEOUT.toMillis())
                // The caller decides whether and when to retry. A retry here could hide a conflict or a lost Lease.
                .withRequestRetryBackoffLimit(0)
                .withWatchReconnectInterval((int) WATCH_RECONNECT_INTERVAL.toMillis())
                .withWatchReconnectLimit(-1)
                .withOnlyHttpWatches(true)
                // With HTTP/2, one in 50 watches that get 410 Gone deadlocks the client. fabric8 cancels the stream
                // while holding its own lock, and JDK 25 reports the end of the stream while holding the stream's lock.
                .withHttp2Disable(true)
                .build();
    }

    /** Registers only the classes in use, instead of scanning the class path for all Kubernetes models. */
    static KubernetesSerialization serialization() {
        ObjectMapper mapper = new ObjectMapper().registerModule(new StringDeduplicationModule());
        KubernetesSerialization serialization = new JsonSerialization(mapper);
        WATCHED_TYPES.forEach(serialization::registerKubernetesResource);
        return serialization;
    }
}
