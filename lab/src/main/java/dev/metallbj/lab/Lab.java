package dev.metallbj.lab;

import dev.metallbj.lab.apiserver.LocalApiServer;
import dev.metallbj.lab.apiserver.SharedApiServer;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.node.DataPath;
import dev.metallbj.lab.node.EndpointSlices;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.ClientHost;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.process.Processes;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Run;
import dev.metallbj.speaker.ethernet.MacAddress;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A simulated cluster on one machine: an API server, nodes and a client on one segment. {@link #startController} and
 * {@link #startSpeaker} add the components. Several labs can run concurrently.
 *
 * <p>{@link Requirements} lists the prerequisites. Everything is removed on {@link #close}, after a failed start and on
 * Ctrl-C. After a {@code kill -9}, the next lab removes it. Thread-safe, unless a part documents otherwise.
 */
public final class Lab implements AutoCloseable {
    private final Run run;
    private final Processes processes;
    private final NetworkSegment segment;
    private final LocalApiServer apiServer;
    private final Optional<SharedApiServer> shared;
    private final String namespace;
    private final boolean leastPrivilege;
    private final GossipSetup gossip;
    private final List<LabNode> nodes = new ArrayList<>();
    private final ClientHost client;
    private final Path dist;

    private Lab(Builder builder, Run run, Optional<SharedApiServer> shared) {
        this.run = run;
        this.dist = builder.dist;
        this.namespace = builder.namespace;
        this.gossip = new GossipSetup(builder.gossip, run.directory());
        this.processes = new Processes(run);
        builder.progress.accept("creating the network segment");
        this.shared = shared;
        this.segment = shared.map(server -> NetworkSegment.recreate(run, server.namespace()))
                .orElseGet(() -> builder.hasV4 ? NetworkSegment.create(run) : NetworkSegment.createWithoutV4(run));
        this.client = new ClientHost(segment.addClient("client", 0), run);
        List<Host> hosts = new ArrayList<>();
        for (int i = 0; i < builder.nodes; i++) {
            hosts.add(segment.addNode(nodeName(i), i, builder.interfaces));
        }
        builder.progress.accept("starting etcd and kube-apiserver");
        this.leastPrivilege = builder.leastPrivilege;
        this.apiServer = shared.map(SharedApiServer::server)
                .orElseGet(() -> withUsers(builder.apiServer).startOn(segment, processes));
        builder.progress.accept("registering nodes");
        prepareApi(builder, hosts);
        builder.dataPath.ifPresent(this::startDataPath);
    }

    /** Returns the user that a component authenticates as. */
    public String user(ComponentProcess.Kind kind) {
        String name = kind == ComponentProcess.Kind.CONTROLLER ? "controller" : "speaker";
        return leastPrivilege ? "system:serviceaccount:" + namespace + ":metallb-" + name : name;
    }

    private LocalApiServer.Builder withUsers(LocalApiServer.Builder builder) {
        for (ComponentProcess.Kind kind : ComponentProcess.Kind.values()) {
            if (leastPrivilege) {
                builder.user(user(kind), "system:serviceaccounts", "system:serviceaccounts:" + namespace);
            } else {
                builder.user(user(kind), "system:masters");
            }
        }
        return builder;
    }

    private void prepareApi(Builder builder, List<Host> hosts) {
        builder.crds.forEach(apiServer.manifests()::installCrds);
        apiServer.manifests().createNamespace(namespace);
        for (Host host : hosts) {
            LabNode node = new LabNode(host, apiServer.client());
            node.register(builder.nodeLabels);
            nodes.add(node);
        }
    }

    private void startDataPath(Predicate<Service> served) {
        try {
            run.onClose(DataPath.start(nodes, apiServer.client(), served));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start the nodes' data path", e);
        }
    }

    private static String nodeName(int index) {
        return "node-" + (char) ('a' + index);
    }

    public static Builder builder() {
        return new Builder();
    }

    /**
     * Like {@link #builder}, for a lab that borrows the {@link SharedApiServer}, which has the CRDs installed. Nodes
     * and clients are new. The options {@code leastPrivilege}, {@code audited} and {@code withoutV4} need a dedicated
     * server and throw {@link IllegalStateException}.
     */
    public static Builder withSharedApiServer() {
        Builder builder = new Builder();
        builder.sharesApiServer = true;
        return builder;
    }

    /** Configures and starts a lab. */
    public static final class Builder {
        private int nodes = 3;
        private List<String> interfaces = List.of("eth0");
        private String namespace = "metallb-system";
        private final List<Path> crds = new ArrayList<>();
        private final Map<String, String> nodeLabels = new HashMap<>();
        private Optional<Predicate<Service>> dataPath = Optional.of(service -> true);
        private boolean gossip = true;
        private boolean hasV4 = true;
        private Consumer<String> progress = step -> {};
        private final LocalApiServer.Builder apiServer = LocalApiServer.builder();
        private boolean leastPrivilege;
        private boolean sharesApiServer;
        private Path dist = ProjectFiles.dist();

        private Builder() {}

        /** Sets the number of nodes, from 0 to 20 (default 3). They are named node-a, node-b and so on. */
        public Builder nodes(int count) {
            nodes = count;
            return this;
        }

        /** Sets the names of each node's interfaces, all of which are on the segment (default {@code eth0}). */
        public Builder interfaces(String... names) {
            interfaces = List.of(names);
            return this;
        }

        /** Adds a label to each node, in addition to those that a kubelet sets. */
        public Builder nodeLabel(String key, String value) {
            nodeLabels.put(key, value);
            return this;
        }

        /** Sets the operator's namespace, which is created (default {@code metallb-system}). */
        public Builder namespace(String name) {
            namespace = name;
            return this;
        }

        /** Runs the components of another build, from a directory with the layout of {@code target/dist}. */
        public Builder dist(Path directory) {
            dist = directory;
            return this;
        }

        /**
         * Installs the CRDs in a directory.
         *
         * @throws IllegalStateException if the API server is shared and does not already have these CRDs
         */
        public Builder crds(Path directory) {
            if (!sharesApiServer || !directory.equals(SharedApiServer.crds())) {
                requireDedicatedApiServer("crds(" + directory + ")");
                crds.add(directory);
            }
            return this;
        }

        /** Serves no traffic on Service IPs, for benchmarks with thousands of Services. */
        public Builder withoutDataPath() {
            dataPath = Optional.empty();
            return this;
        }

        /** Serves traffic only for the Services of one namespace, for benchmarks with thousands of others. */
        public Builder dataPathFor(String servedNamespace) {
            dataPath = Optional.of(
                    service -> servedNamespace.equals(service.getMetadata().getNamespace()));
            return this;
        }

        /** Runs the components as the chart's service accounts, and enables auditing. The caller applies the roles. */
        public Builder leastPrivilege() {
            leastPrivilege = true;
            return audited();
        }

        /** Records the components' API requests for {@link LocalApiServer#audit}. */
        public Builder audited() {
            requireDedicatedApiServer("audited");
            apiServer.audited();
            return this;
        }

        /** Uses only IPv6 for hosts, the API server and cluster IPs. */
        public Builder withoutV4() {
            requireDedicatedApiServer("withoutV4");
            hasV4 = false;
            apiServer.clusterIps(LocalApiServer.CLUSTER_IPS_V6);
            return this;
        }

        private void requireDedicatedApiServer(String option) {
            if (sharesApiServer) {
                throw new IllegalStateException(option + " needs a dedicated API server; use Lab.builder()");
            }
        }

        /** Disables gossip, so that every node counts as a member. */
        public Builder withoutGossip() {
            gossip = false;
            return this;
        }

        /** Notifies the listener at the beginning of each startup step. */
        public Builder onProgress(Consumer<String> listener) {
            progress = listener;
            return this;
        }

        /**
         * Starts the lab, which takes 3 to 5 s if the API server's binaries are cached.
         *
         * @throws IllegalStateException if a prerequisite is missing or a part fails to start; everything is removed
         */
        public Lab start() {
            Requirements.check().ifPresent(reason -> {
                throw new IllegalStateException("cannot run a lab on this machine: " + reason);
            });
            Run run = Run.begin();
            Optional<SharedApiServer> shared = Optional.empty();
            try {
                shared = sharesApiServer ? Optional.of(SharedApiServer.inNamespace()) : Optional.empty();
                return new Lab(this, run, shared);
            } catch (RuntimeException | Error e) {
                run.close();
                shared.ifPresent(SharedApiServer::close);
                throw e;
            }
        }
    }

    /** Returns the run, which has the lab's ID and directory. */
    public Run run() {
        return run;
    }

    /** Returns the launcher for other processes, which are stopped when the run ends. */
    public Processes processes() {
        return processes;
    }

    /** Returns the layer 2 network, which tests can partition. */
    public NetworkSegment segment() {
        return segment;
    }

    public LocalApiServer apiServer() {
        return apiServer;
    }

    /** Returns a Kubernetes client with administrator permissions. */
    public KubernetesClient kubernetes() {
        return apiServer.client();
    }

    /** Returns the operator's namespace. */
    public String namespace() {
        return namespace;
    }

    public GossipSetup gossip() {
        return gossip;
    }

    /** Returns the nodes, sorted by name. */
    public List<LabNode> nodes() {
        return List.copyOf(nodes);
    }

    public LabNode node(String name) {
        return nodes.stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no " + name + ", only " + nodes));
    }

    /** Finds the node that has a MAC address. */
    public Optional<LabNode> nodeWithMac(MacAddress mac) {
        return nodes.stream()
                .filter(node -> node.host().portWithMac(mac.toString()).isPresent())
                .findFirst();
    }

    /** Returns the host that connects to Services. */
    public ClientHost client() {
        return client;
    }

    /**
     * Adds another client host, for traffic that must not disturb the measurements of {@link #client}.
     *
     * @param name unique on the segment
     * @param index its position in the address plan, from 1
     */
    public ClientHost addClient(String name, int index) {
        return new ClientHost(segment.addClient(name, index), run);
    }

    /** Returns a writer for the endpoints of Services. */
    public EndpointSlices endpoints() {
        return new EndpointSlices(apiServer.client());
    }

    /**
     * Starts the controller in the API server's network namespace, without waiting. Webhooks are disabled by default.
     */
    public ComponentProcess startController(String... flags) {
        return startController(List.of(flags), Map.of(), Optional.empty());
    }

    /** Like {@link #startController(String...)}, with environment variables and limits. Flags override the defaults. */
    public ComponentProcess startController(
            List<String> flags, Map<String, String> environment, Optional<Cgroup> limits) {
        return startController(dist, flags, environment, limits);
    }

    /** Like {@link #startController(String...)}, for another build with the layout of {@code target/dist}. */
    public ComponentProcess startControllerOf(Path build) {
        return startController(build, List.of(), Map.of(), Optional.empty());
    }

    /** Like {@link #startController(List, Map, Optional)}, for another build. */
    public ComponentProcess startController(
            Path build, List<String> flags, Map<String, String> environment, Optional<Cgroup> limits) {
        Map<String, String> all = componentEnvironment(user(ComponentProcess.Kind.CONTROLLER), "controller");
        all.putAll(environment);
        List<String> allFlags = new ArrayList<>(List.of("--webhook-mode=disabled"));
        allFlags.addAll(flags);
        return ComponentProcess.start(
                processes,
                new ComponentProcess.StartOptions(
                        ComponentProcess.Kind.CONTROLLER, "controller", segment.namespace(), allFlags, all, limits),
                build);
    }

    /** Creates the speaker's Pod object for a node and starts the speaker, without waiting. */
    public ComponentProcess startSpeaker(LabNode node, String... flags) {
        return startSpeaker(node, List.of(flags), Map.of(), Optional.empty());
    }

    /** Like {@link #startSpeaker(Node, String...)}, with environment variables and resource limits. */
    public ComponentProcess startSpeaker(
            LabNode node, List<String> flags, Map<String, String> environment, Optional<Cgroup> limits) {
        return startSpeaker(dist, node, flags, environment, limits);
    }

    /** Like {@link #startSpeaker(LabNode, String...)}, for another build with the layout of {@code target/dist}. */
    public ComponentProcess startSpeakerOf(Path build, LabNode node) {
        return startSpeaker(build, node, List.of(), Map.of(), Optional.empty());
    }

    /** Like {@link #startSpeaker(LabNode, List, Map, Optional)}, for another build. */
    public ComponentProcess startSpeaker(
            Path build, LabNode node, List<String> flags, Map<String, String> environment, Optional<Cgroup> limits) {
        node.deleteSpeakerPod(namespace);
        node.addSpeakerPod(namespace, environment.keySet());
        Map<String, String> all = componentEnvironment(user(ComponentProcess.Kind.SPEAKER), node.speakerPod());
        all.put("METALLB_NODE_NAME", node.name());
        // Otherwise, the placement of IPs would depend on the uptime of this machine.
        all.put("METALLB_BOOT_DELAY", "0s");
        all.putAll(gossip.environment(node));
        all.putAll(environment);
        ComponentProcess speaker = ComponentProcess.start(
                processes,
                new ComponentProcess.StartOptions(
                        ComponentProcess.Kind.SPEAKER,
                        node.speakerPod(),
                        node.host().namespace(),
                        flags,
                        all,
                        limits),
                build);
        node.superviseSpeaker(namespace, speaker.process());
        return speaker;
    }

    private Map<String, String> componentEnvironment(String user, String pod) {
        Map<String, String> environment = new HashMap<>(apiServer.podEnvironment(user));
        environment.put("METALLB_NAMESPACE", namespace);
        environment.put("METALLB_POD_NAME", pod);
        return environment;
    }

    /** Stops all processes and removes everything. Idempotent. */
    @Override
    public void close() {
        run.close();
        shared.ifPresent(SharedApiServer::close); // after the components have stopped writing
    }
}
