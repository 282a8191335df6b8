package dev.metallbj.lab.apiserver;

import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.network.Relay;
import dev.metallbj.lab.process.Child;
import dev.metallbj.lab.process.Command;
import dev.metallbj.lab.process.Processes;
import dev.metallbj.lab.run.Await;
import dev.metallbj.lab.run.Run;
import io.fabric8.kubernetes.api.model.EventList;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A real etcd and kube-apiserver with RBAC. There is no controller manager, scheduler or kubelet, so Pods do not start,
 * owned objects are not garbage collected, and a deleted namespace stays Terminating.
 *
 * <p>Call {@link #start} and {@link #stop} from one thread at a time. The other methods are thread-safe.
 */
public final class LocalApiServer implements AutoCloseable {
    /** The cluster administrator, which {@link #client} authenticates as. */
    public static final String ADMIN = "admin";

    /** The default cluster IP ranges. The IPv4 one is for benchmarking (RFC 2544) and never appears on the wire. */
    public static final String CLUSTER_IPS = "198.18.0.0/16,2001:db8:18::/112";

    /** The cluster IP range of an IPv6-only cluster. */
    public static final String CLUSTER_IPS_V6 = "2001:db8:18::/112";

    /** The heap stays small here, so garbage collection at the default rate would take nearly half of startup CPU. */
    private static final Map<String, String> GC_ENVIRONMENT = Map.of("GOGC", "400");

    private static final Duration READY_TIMEOUT = Duration.ofSeconds(60);
    /** An idle server exits within 1.2 s, but one with open watches takes more than 5 s. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    private static final int LOG_LINES_IN_ERRORS = 15;

    private final Processes processes;
    private final Endpoint endpoint;
    private final Path directory;
    private final String clusterIps;
    private final boolean kubelets;
    private final Map<String, TokenUser> users;
    private final boolean audited;
    private final Binaries binaries;
    private final Optional<Run> ownRun;
    private Optional<Child> etcd = Optional.empty();
    private Optional<Child> apiServer = Optional.empty();
    private Optional<KubernetesClient> client = Optional.empty();

    private LocalApiServer(Builder builder, Processes processes, Endpoint endpoint, Optional<Run> ownRun)
            throws IOException {
        this.processes = processes;
        this.endpoint = endpoint;
        this.ownRun = ownRun;
        this.clusterIps = builder.clusterIps;
        this.kubelets = builder.kubelets;
        this.users = Map.copyOf(builder.users);
        this.audited = builder.audited;
        this.directory = Files.createDirectory(processes.run().directory().resolve("apiserver"));
        this.binaries = Binaries.find();
        writeTokens();
        AuditLog.writePolicy(directory);
        ServiceAccountKeys.create(directory);
    }

    public static Builder builder() {
        return new Builder();
    }

    /** Configures and starts an API server. */
    public static final class Builder {
        private final Map<String, TokenUser> users = new LinkedHashMap<>();
        private String clusterIps = CLUSTER_IPS;
        private boolean kubelets;

        private boolean audited;

        private Builder() {
            user(ADMIN, TokenUser.ADMIN_GROUP);
        }

        /** Adds a user with its own token, and with the permissions that RBAC grants to its name and groups. */
        public Builder user(String name, String... groups) {
            users.put(
                    name, new TokenUser(name, List.of(groups), UUID.randomUUID().toString()));
            return this;
        }

        /** Sets the cluster IP range, or two comma-separated ranges for dual stack. */
        public Builder clusterIps(String ranges) {
            clusterIps = ranges;
            return this;
        }

        /**
         * Configures the server for kubelets and a controller manager. It enables node authorization and service
         * accounts, and calls webhooks at their Pod IPs, because the control plane has no kube-proxy.
         */
        public Builder forKubelets() {
            kubelets = true;
            return this;
        }

        /** Records the requests of all users except the administrator, for {@link LocalApiServer#audit}. */
        public Builder audited() {
            audited = true;
            return this;
        }

        /** Starts the server on loopback, in its own run that ends with {@link LocalApiServer#close}. Needs no root. */
        public LocalApiServer startOnLoopback() {
            Run run = Run.begin();
            try {
                return start(new Processes(run), Endpoint.onLoopback(), Optional.of(run));
            } catch (RuntimeException e) {
                run.close();
                throw e;
            }
        }

        /** Starts the server at the segment's control plane address. It stops with the run of {@code processes}. */
        public LocalApiServer startOn(NetworkSegment segment, Processes processes) {
            return start(processes, Endpoint.on(segment), Optional.empty());
        }

        LocalApiServer start(Processes processes, Endpoint endpoint, Optional<Run> ownRun) {
            try {
                LocalApiServer server = new LocalApiServer(this, processes, endpoint, ownRun);
                processes.run().onClose(server::release);
                server.start();
                return server;
            } catch (IOException e) {
                throw new UncheckedIOException("cannot create the API server's directory", e);
            }
        }
    }

    /**
     * Starts etcd and kube-apiserver, and waits until the API is ready. After {@link #stop}, it reuses the data, port,
     * certificate and tokens.
     *
     * @throws IllegalStateException if a process exits or the API is not ready within 60 s; the message includes the
     *     end of the log
     */
    public void start() {
        Child store = processes.start(command("etcd", etcdArguments()));
        etcd = Optional.of(store);
        Child server = processes.start(
                command("kube-apiserver", apiServerArguments("127.0.0.1")).withEnvironment(GC_ENVIRONMENT));
        apiServer = Optional.of(server);
        awaitReady(store, server);
    }

    /**
     * Starts another kube-apiserver on a node, as on a control plane node. It reaches etcd through the node's network,
     * and stops with the run of {@code owner}. Does not wait.
     *
     * @return the environment variables that make a component on that node use it
     */
    public Map<String, String> startReplicaOn(Host node, Processes owner) throws IOException {
        var etcdAddress = new InetSocketAddress(endpoint.advertisedAddress(), endpoint.etcdPort());
        owner.run().onClose(Relay.expose(endpoint.namespace().orElseThrow(), etcdAddress));
        List<String> arguments = apiServerArguments(etcdAddress.getHostString());
        arguments.add("--endpoint-reconciler-type=none");
        owner.start(Command.of("kube-apiserver-" + node.name(), arguments)
                .in(node.namespace())
                .withEnvironment(GC_ENVIRONMENT));
        return Map.of("KUBERNETES_SERVICE_HOST", "localhost");
    }

    /** Stops both processes, killing them after 2 s, and keeps the data. Clients lose their connections. */
    public void stop() {
        apiServer.ifPresent(child -> child.stop(STOP_TIMEOUT));
        etcd.ifPresent(child -> child.stop(STOP_TIMEOUT));
    }

    /** Kills both processes, as a power failure would, and keeps the data. */
    public void kill() {
        apiServer.ifPresent(Child::kill);
        etcd.ifPresent(Child::kill);
    }

    /** Copies etcd's data, like a snapshot. Call it while the server is stopped. */
    public StoreCopy copyStore() {
        return StoreCopy.of(storeDirectory());
    }

    /** Restores etcd's data from a copy. Call it while the server is stopped. */
    public void restoreStore(StoreCopy copy) {
        copy.restore(storeDirectory());
    }

    /**
     * Stores an object that the API server cannot decode, so that it cannot fill its cache for that kind. It then
     * responds as it does in the first moments after a restart, for as long as a test needs.
     *
     * @param resources the keys of namespaced kinds in etcd, such as {@code metallb.io/ipaddresspools}
     * @return deletes the objects again
     */
    public Closeable keepCachesCold(String... resources) throws IOException {
        EtcdSnapshot etcdClient = new EtcdSnapshot(endpoint);
        List<String> keys = Stream.of(resources)
                .map(resource -> "/registry/" + resource + "/no-namespace/invalid")
                .toList();
        for (String key : keys) {
            etcdClient.put(key, "invalid");
        }
        return () -> {
            try (etcdClient) {
                for (String key : keys) {
                    etcdClient.delete(key);
                }
            }
        };
    }

    /** Makes the next start create a new CA and serving certificate. Call it while the server is stopped. */
    public void rotateCa() throws IOException {
        closeClient();
        Files.delete(certificateFile());
        Files.delete(directory.resolve("apiserver.key"));
    }

    private Path storeDirectory() {
        return directory.resolve("etcd");
    }

    /** Returns whether the server currently reports that it is ready. */
    public boolean isReady() {
        return certificate().isPresent() && ReadinessProbe.isReady(client());
    }

    /** Returns the shared administrator client, which survives server restarts and is closed with the server. */
    public synchronized KubernetesClient client() {
        if (client.isEmpty()) {
            client = Optional.of(newClient(ADMIN));
        }
        return client.get();
    }

    /** Creates a client, which the caller must close. */
    public KubernetesClient newClient(String user) {
        Config config = Config.fromKubeconfig(kubeconfigText(endpoint.hostUrl(), user));
        // Disable retries, so that a test that stops the API server sees the failure.
        config.setRequestRetryBackoffLimit(0);
        return new KubernetesClientBuilder()
                .withConfig(config)
                .withHttpClientBuilderConsumer(RetryInterceptor::addTo)
                .build();
    }

    /** Returns the administrator's kubeconfig file for tools on the host, as in {@code kubectl --kubeconfig FILE}. */
    public Path kubeconfig() {
        return kubeconfig("kubeconfig", endpoint.hostUrl(), ADMIN);
    }

    /** Returns a kubeconfig file for a process on the segment, or on the host if there is no segment. */
    public Path kubeconfig(String user) {
        // A colon in KUBECONFIG separates files.
        return kubeconfig("kubeconfig-" + user.replace(':', '-'), endpoint.segmentUrl(), user);
    }

    /** Returns a Pod-like environment for a process on the segment, with token and CA files instead of a kubeconfig. */
    public Map<String, String> podEnvironment(String user) {
        URI server = URI.create(endpoint.segmentUrl());
        Path token =
                writeAtomically("token-" + user.replace(':', '-'), user(user).token());
        return Map.of(
                // Like the kubelet, write an IPv6 address without brackets.
                "KUBERNETES_SERVICE_HOST", server.getHost().replaceAll("[\\[\\]]", ""),
                "KUBERNETES_SERVICE_PORT", Integer.toString(server.getPort()),
                "KUBERNETES_AUTH_SERVICEACCOUNT_TOKEN", token.toString(),
                "KUBERNETES_CERTS_CA_FILE", certificateFile().toString(),
                // Ignore the user's kubeconfig and the one that the shell names.
                "KUBERNETES_AUTH_TRYKUBECONFIG", "false",
                "KUBECONFIG", "");
    }

    /** Returns the PEM file that contains the server's CA certificate. The first start creates it. */
    public Path certificateFile() {
        return directory.resolve("apiserver.crt");
    }

    /** Returns the PEM key that signs service account tokens. */
    public Path serviceAccountKey() {
        return directory.resolve("service-account.key");
    }

    /** Applies manifests as the administrator. */
    public Manifests manifests() {
        return new Manifests(client());
    }

    /** Returns a user's requests so far. The server must have been built with {@link Builder#audited}. */
    public List<AuditLog.Request> audit(String user) {
        return AuditLog.read(directory, user);
    }

    /** Counts a user's requests by verb and resource. */
    public RequestKinds requestsOf(String user) {
        return RequestKinds.of(audit(user));
    }

    /** Returns the number of write requests since the server started. */
    public RequestCounts requests() {
        return RequestCounts.read(client());
    }

    /** Returns the minor version of Kubernetes, such as 34 for 1.34. */
    public int minorVersion() {
        return Integer.parseInt(client().getKubernetesVersion().getMinor());
    }

    /** Returns the default {@code ipMode} in a Service's status: {@code VIP} since Kubernetes 1.30, otherwise empty. */
    public String defaultIpMode() {
        return minorVersion() < 30 ? "" : "VIP";
    }

    /** Returns the current resourceVersion, which every write to any object increments. The request is cheap. */
    public long resourceVersion() {
        // Events have no watch cache, so this request reads from etcd.
        String response = client().raw("/api/v1/namespaces/default/events?limit=1");
        EventList list = client().getKubernetesSerialization().unmarshal(response, EventList.class);
        return Long.parseLong(list.getMetadata().getResourceVersion());
    }

    /** Returns the server's URL for processes on the host. */
    public String url() {
        return endpoint.hostUrl();
    }

    /** Stops the server, and ends its run if it has its own. */
    @Override
    public void close() {
        release();
        ownRun.ifPresent(Run::close);
    }

    /** Kills the processes, because the data is never read again. Only the run's files remain. */
    private synchronized void release() {
        closeClient();
        kill();
        try {
            if (endpoint.relay().isPresent()) {
                endpoint.relay().get().close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot close the relay to the API server", e);
        }
    }

    /** Closes {@link #client}; the next call creates a new one. */
    synchronized void closeClient() {
        client.ifPresent(KubernetesClient::close);
        client = Optional.empty();
    }

    private Command command(String name, List<String> argv) {
        Command command = Command.of(name, argv);
        return endpoint.namespace().map(command::in).orElse(command);
    }

    private List<String> etcdArguments() {
        String clients = "http://127.0.0.1:" + endpoint.etcdPort();
        // A single member has no peers, so any port will do.
        String peers = "http://127.0.0.1:0";
        return List.of(
                binaries.etcd().toString(),
                "--data-dir=" + storeDirectory(),
                "--listen-client-urls=" + clients,
                "--advertise-client-urls=" + clients,
                "--listen-peer-urls=" + peers,
                "--initial-advertise-peer-urls=" + peers,
                "--initial-cluster=default=" + peers,
                // The data need not survive a machine crash.
                "--unsafe-no-fsync");
    }

    private List<String> apiServerArguments(String etcdHost) {
        List<String> arguments = new ArrayList<>(List.of(
                binaries.apiServer().toString(),
                "--etcd-servers=http://" + etcdHost + ":" + endpoint.etcdPort(),
                "--bind-address=" + endpoint.bindAddress(),
                "--advertise-address=" + endpoint.advertisedAddress(),
                "--secure-port=" + endpoint.port(),
                // The server generates its certificate on the first start and then reuses it.
                "--cert-dir=" + directory,
                "--token-auth-file=" + directory.resolve("tokens.csv"),
                "--service-account-issuer=https://kubernetes.default.svc",
                "--service-account-signing-key-file=" + directory.resolve("service-account.key"),
                "--service-account-key-file=" + directory.resolve("service-account.pub"),
                "--service-cluster-ip-range=" + clusterIps));
        arguments.addAll(
                kubelets
                        ? List.of(
                                "--authorization-mode=Node,RBAC",
                                "--enable-admission-plugins=NodeRestriction",
                                "--enable-aggregator-routing=true")
                        : List.of(
                                "--authorization-mode=RBAC",
                                // This plugin requires a service account in each namespace, which only a controller
                                // manager creates.
                                "--disable-admission-plugins=ServiceAccount"));
        if (kubelets || endpoint.namespace().isPresent()) {
            // The lab has no DNS for the nodes' names.
            arguments.add("--kubelet-preferred-address-types=InternalIP");
        }
        if (!binaries.etcdReportsWatchProgress()) {
            // Otherwise a watch without a resourceVersion fails with status 500.
            arguments.add("--feature-gates=WatchList=false");
        }
        if (audited) {
            arguments.addAll(AuditLog.arguments(directory));
        }
        if (endpoint.namespace().isEmpty()) {
            // A loopback address must not be in the Endpoints of the Service "kubernetes".
            arguments.add("--endpoint-reconciler-type=none");
        }
        return arguments;
    }

    private void awaitReady(Child store, Child server) {
        boolean inTime = Await.until(READY_TIMEOUT, () -> !store.isAlive() || !server.isAlive() || isReady());
        // Check etcd first, because kube-apiserver also exits without it.
        for (Child child : List.of(store, server)) {
            if (!child.isAlive() || (!inTime && child.equals(server))) {
                String state =
                        child.isAlive() ? "is not ready after " + READY_TIMEOUT.toSeconds() + " s" : "has exited";
                throw new IllegalStateException(child + " " + state + "; the end of " + child.log() + ":\n"
                        + child.logTail(LOG_LINES_IN_ERRORS));
            }
        }
    }

    private void writeTokens() throws IOException {
        StringBuilder lines = new StringBuilder();
        users.values().forEach(user -> lines.append(user.tokenLine()));
        Files.writeString(directory.resolve("tokens.csv"), lines);
    }

    private Path kubeconfig(String name, String server, String user) {
        return writeAtomically(name, kubeconfigText(server, user));
    }

    private Path writeAtomically(String name, String text) {
        try {
            // Replace the file atomically, because a running process may be reading it.
            Path written = Files.writeString(Files.createTempFile(directory, name, ""), text);
            return Files.move(written, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(name + " could not be written", e);
        }
    }

    private String kubeconfigText(String server, String name) {
        byte[] ca = certificate()
                .orElseThrow(() -> new IllegalStateException("the API server has not created its certificate yet"));
        return Kubeconfig.text(server, Base64.getEncoder().encodeToString(ca), user(name));
    }

    private TokenUser user(String name) {
        return Optional.ofNullable(users.get(name))
                .orElseThrow(() -> new IllegalArgumentException("no user " + name + ", only " + users.keySet()));
    }

    /** Returns the serving and CA certificates, or empty until the first start has created them. */
    private Optional<byte[]> certificate() {
        try {
            // The file may be only partly written.
            byte[] pem = Files.readAllBytes(certificateFile());
            boolean complete = new String(pem, StandardCharsets.US_ASCII).trim().endsWith("-----END CERTIFICATE-----");
            return complete ? Optional.of(pem) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
