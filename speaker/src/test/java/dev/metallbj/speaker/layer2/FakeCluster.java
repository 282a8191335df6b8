package dev.metallbj.speaker.layer2;

import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpRange;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.config.Pool;
import dev.metallbj.election.Endpoints;
import dev.metallbj.election.Members;
import dev.metallbj.election.NodeView;
import dev.metallbj.election.ServiceView;
import dev.metallbj.election.ServiceView.TrafficPolicy;
import dev.metallbj.speaker.layer2.ownership.ClusterView;
import dev.metallbj.speaker.layer2.ownership.ClusterView.Lookup;
import dev.metallbj.speaker.layer2.standin.NodeLease;
import dev.metallbj.speaker.membership.SpeakerPod;
import dev.metallbj.speaker.membership.meta.WatchedKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An in-memory replacement for the informer caches. Tests modify it and then notify the {@link Inbox}. */
public class FakeCluster implements ClusterView {
    static final String POOL = "main";

    public final Map<String, ServiceView> services = new TreeMap<>();
    public final Map<String, NodeView> nodes = new TreeMap<>();
    Config config = config(List.of());
    boolean synced = true;
    boolean ready = true;
    long revision;
    Members members = Members.EVERY_NODE;
    List<SpeakerPod> pods = List.of();

    @Override
    public boolean isSynced() {
        return synced;
    }

    @Override
    public Lookup service(String service) {
        ServiceView view = services.get(service);
        return view == null ? new Lookup.Absent("serviceDeleted") : new Lookup.Present(view);
    }

    @Override
    public void forEachService(Consumer<String> reader) {
        services.keySet().forEach(reader);
    }

    @Override
    public Collection<NodeView> nodes() {
        return List.copyOf(nodes.values());
    }

    @Override
    public long revision(WatchedKind kind) {
        return revision;
    }

    @Override
    public long readUpTo(WatchedKind kind) {
        return revision;
    }

    @Override
    public long listRevision() {
        return 0;
    }

    @Override
    public boolean isReady(String node) {
        return true;
    }

    @Override
    public long speakerChangedAt(String node) {
        return Long.MIN_VALUE;
    }

    @Override
    public void requestLease(String node) {}

    @Override
    public Optional<NodeLease> lease(String node) {
        return Optional.empty();
    }

    @Override
    public Map<String, String> readySince() {
        return nodes().stream().collect(Collectors.toMap(NodeView::name, _ -> ""));
    }

    @Override
    public boolean hasBeenReady() {
        return ready;
    }

    @Override
    public Members members() {
        return members;
    }

    @Override
    public Config config() {
        return config;
    }

    @Override
    public Collection<SpeakerPod> speakerPods() {
        return pods;
    }

    public void node(String name, Map<String, String> labels) {
        nodes.put(name, new NodeView(name, labels, false, false));
    }

    /** Adds or replaces a Service with a serving endpoint in the default namespace. */
    public void service(String name, String... ips) {
        service(name, true, ips);
    }

    public void service(String name, boolean serving, String... ips) {
        List<IpAddress> addresses = new ArrayList<>();
        for (String ip : Arrays.asList(ips)) {
            addresses.add(IpAddress.parse(ip));
        }
        Endpoints endpoints = serving ? new Endpoints(true, Set.of("node-1")) : Endpoints.NONE;
        services.put(
                "default/" + name,
                new ServiceView("default", name, Map.of(), TrafficPolicy.CLUSTER, false, addresses, endpoints));
    }

    /** Returns one dual-stack pool that is advertised on the given interfaces, or on all if the list is empty. */
    static Config config(List<String> interfaces) {
        return config(interfaces, "198.51.100.0", "198.51.100.255");
    }

    /** Returns one dual-stack pool with the given IPv4 range. */
    static Config config(List<String> interfaces, String first, String last) {
        return config(interfaces, Stream.of(range(first, last), range("2001:db8::", "2001:db8:ffff::")));
    }

    /** Returns one pool that contains only the given addresses. */
    static Config config(List<String> interfaces, Collection<IpAddress> addresses) {
        return config(interfaces, addresses.stream().map(ip -> new IpRange(ip, ip)));
    }

    private static Config config(List<String> interfaces, Stream<IpRange> ranges) {
        Pool pool = new Pool(POOL, Map.of(), ranges.toList(), true, false, Optional.empty());
        Layer2Advertisement advertisement =
                new Layer2Advertisement("all", List.of(), List.of(), List.of(), interfaces, List.of(), List.of());
        return new Config(List.of(pool), List.of(advertisement));
    }

    private static IpRange range(String first, String last) {
        return new IpRange(IpAddress.parse(first), IpAddress.parse(last));
    }
}
