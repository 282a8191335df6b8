package dev.metallbj.lab.apiserver;

import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.process.Processes;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import dev.metallbj.lab.run.Run;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * Lends one API server, with the CRDs installed, to the test classes of a JVM in turn. Starting one takes about five
 * CPU seconds, and resetting it takes a fraction of one.
 *
 * <p>Each borrower gets a server without the objects of earlier borrowers. Resource versions and the server's metrics
 * keep counting. A test that changes CRDs, restores etcd or reads the audit log must start its own
 * {@link LocalApiServer}. The users {@code controller} and {@code speaker} are cluster administrators. The server stops
 * when the JVM exits. Thread-safe, for one borrower at a time.
 */
public final class SharedApiServer implements AutoCloseable {
    private static final Duration CACHE_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration CACHE_POLL_INTERVAL = Duration.ofMillis(20);

    private static Optional<Instance> idle = Optional.empty();

    private final Instance instance;
    private boolean returned;

    private record Instance(Run run, Optional<Namespace> namespace, LocalApiServer server, EtcdSnapshot initialState) {}

    private SharedApiServer(Instance instance) {
        this.instance = instance;
    }

    /** Borrows a server that listens on this machine's loopback address. Needs no root. */
    public static SharedApiServer onLoopback() {
        return borrow(false, run -> start(run, Optional.empty(), Endpoint.onLoopback()));
    }

    /** Borrows a server that listens on the control plane's address in {@link #namespace}. */
    public static SharedApiServer inNamespace() {
        return borrow(true, run -> {
            NetworkSegment segment = NetworkSegment.create(run);
            return start(run, Optional.of(segment.namespace()), Endpoint.on(segment));
        });
    }

    private static synchronized SharedApiServer borrow(boolean inNamespace, Function<Run, Instance> starter) {
        Optional<Instance> previous = idle;
        idle = Optional.empty();
        if (previous.isPresent()) {
            Instance instance = previous.get();
            if (instance.namespace.isPresent() == inNamespace) {
                return new SharedApiServer(instance);
            }
            // Even an idle server takes CPU time from the tests.
            instance.run.close();
        }
        Run run = Run.begin();
        try {
            return new SharedApiServer(starter.apply(run));
        } catch (RuntimeException | Error e) {
            run.close();
            throw e;
        }
    }

    private static Instance start(Run run, Optional<Namespace> namespace, Endpoint endpoint) {
        LocalApiServer server = LocalApiServer.builder()
                .user("controller", TokenUser.ADMIN_GROUP)
                .user("speaker", TokenUser.ADMIN_GROUP)
                .start(new Processes(run), endpoint, Optional.empty());
        server.manifests().installCrds(crds());
        try {
            EtcdSnapshot initialState = new EtcdSnapshot(endpoint);
            run.onClose(initialState);
            return new Instance(run, namespace, server, initialState);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the shared API server's etcd", e);
        }
    }

    /** Returns the directory of the CRDs that the server has installed. */
    public static Path crds() {
        return ProjectFiles.get("crds/manifests");
    }

    /** Returns the server. The borrower may stop and restart it, but must not close it. */
    public LocalApiServer server() {
        return instance.server;
    }

    /**
     * Returns the network namespace of a server borrowed with {@link #inNamespace}.
     *
     * @throws java.util.NoSuchElementException if it is on loopback
     */
    public Namespace namespace() {
        return instance.namespace.orElseThrow();
    }

    /** Resets the server for the next borrower. Stop all its clients first. A server that is down is discarded. */
    @Override
    public void close() {
        synchronized (SharedApiServer.class) {
            if (returned) {
                return;
            }
            returned = true;
            boolean reusable = false;
            try {
                reusable = idle.isEmpty() && reset();
            } catch (IOException e) {
                throw new UncheckedIOException("cannot reset the shared API server's etcd", e);
            } finally {
                if (reusable) {
                    idle = Optional.of(instance);
                } else {
                    instance.run.close();
                }
            }
        }
    }

    private boolean reset() throws IOException {
        LocalApiServer server = instance.server;
        server.closeClient(); // ends the borrower's watches
        if (!server.isReady()) {
            return false;
        }
        instance.initialState.restore();
        // Informers list from the watch cache, which lags behind etcd. Services are by far the largest backlog.
        var fromCache = new ListOptionsBuilder().withResourceVersion("0").build();
        return Await.every(
                CACHE_POLL_INTERVAL,
                CACHE_TIMEOUT,
                () -> server.client().services().inAnyNamespace().list(fromCache).getItems().stream()
                        .allMatch(service -> service.getMetadata().getName().equals("kubernetes")));
    }
}
