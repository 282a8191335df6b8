package dev.metallbj.lab.node;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;

/**
 * Simulates kube-proxy with {@code externalTrafficPolicy: Cluster}: every node serves the traffic of every Service.
 *
 * <p>Service IPs are added to each node's {@code lo}. With arp_ignore=1 the kernel does not reply to ARP for them, so
 * only the speakers decide which node gets the traffic. One thread reconciles the nodes with the Services.
 */
public final class DataPath implements AutoCloseable {
    private static final long RETRY_MILLIS = 200;

    private final List<NodeDataPath> nodes = new ArrayList<>();
    private final Predicate<Service> served;
    private final Map<String, Set<ServicePort>> services = new ConcurrentHashMap<>();
    private final Semaphore changed = new Semaphore(0);
    private final SharedIndexInformer<Service> informer;
    private final Thread loop;
    private volatile boolean closed;

    private DataPath(List<LabNode> nodes, KubernetesClient client, Predicate<Service> served) throws IOException {
        this.served = served;
        for (LabNode node : nodes) {
            this.nodes.add(new NodeDataPath(node));
        }
        this.loop = Thread.ofPlatform().daemon().name("data-path").start(this::run);
        this.informer = client.services().inAnyNamespace().inform(new EventHandler());
    }

    /**
     * Starts the data path on these nodes.
     *
     * @param served selects the Services whose traffic is served
     */
    public static DataPath start(List<LabNode> nodes, KubernetesClient client, Predicate<Service> served)
            throws IOException {
        return new DataPath(nodes, client, served);
    }

    private final class EventHandler implements ResourceEventHandler<Service> {
        @Override
        public void onAdd(Service service) {
            put(service);
        }

        @Override
        public void onUpdate(Service before, Service service) {
            put(service);
        }

        @Override
        public void onDelete(Service service, boolean finalStateUnknown) {
            services.remove(key(service));
            changed.release();
        }

        private void put(Service service) {
            Set<ServicePort> ports = served.test(service) ? ServicePort.of(service) : Set.of();
            if (!ports.equals(services.put(key(service), ports))) {
                changed.release();
            }
        }

        private String key(Service service) {
            return service.getMetadata().getNamespace() + "/"
                    + service.getMetadata().getName();
        }
    }

    private void run() {
        while (!closed) {
            changed.acquireUninterruptibly();
            changed.drainPermits();
            Set<ServicePort> ports = new HashSet<>();
            services.values().forEach(ports::addAll);
            boolean done = true;
            for (NodeDataPath node : nodes) {
                done &= closed || node.apply(ports);
            }
            if (!done) {
                retryLater();
            }
        }
    }

    private void retryLater() {
        try {
            Thread.sleep(RETRY_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        changed.release();
    }

    /** Stops watching Services and closes all listeners. */
    @Override
    public void close() throws IOException {
        closed = true;
        changed.release();
        informer.close();
        try {
            loop.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        for (NodeDataPath node : nodes) {
            node.close();
        }
    }

    /** The data path of one node. Confined to the loop's thread while that runs. */
    private static final class NodeDataPath {
        private final LabNode node;
        private final EchoServer echo;
        private final Set<String> addresses = new HashSet<>();

        NodeDataPath(LabNode node) throws IOException {
            this.node = node;
            this.echo = new EchoServer(node.host().namespace(), node.name());
        }

        /** Reconciles the node's addresses and listeners. Returns false on failure. */
        boolean apply(Set<ServicePort> ports) {
            Set<String> wanted = new HashSet<>();
            ports.forEach(place -> wanted.add(place.ip()));
            try {
                node.host().namespace().ipBatch(lines("addr replace ", wanted, addresses, " nodad"));
                echo.listenOn(ports);
                node.host().namespace().ipBatch(lines("addr del ", addresses, wanted, ""));
                addresses.clear();
                addresses.addAll(wanted);
                return true;
            } catch (IOException | RuntimeException e) {
                System.err.println("lab: the data path of " + node + " could not be updated: " + e);
                return false;
            }
        }

        /**
         * Builds a command for each address that is in {@code these} but not in {@code others}.
         *
         * @param option appended for IPv6; {@code nodad} makes an address usable immediately
         */
        private static List<String> lines(String command, Set<String> these, Set<String> others, String option) {
            List<String> lines = new ArrayList<>();
            for (String address : these) {
                if (!others.contains(address)) {
                    boolean v6 = address.indexOf(':') >= 0;
                    lines.add(command + address + (v6 ? "/128 dev lo" + option : "/32 dev lo"));
                }
            }
            return lines;
        }

        void close() throws IOException {
            echo.close();
        }
    }
}
