package dev.metallbj.speaker.layer2;

import dev.metallbj.config.Config;
import dev.metallbj.election.Members;
import dev.metallbj.election.NodeView;
import dev.metallbj.election.ServiceView;
import dev.metallbj.speaker.gossip.SpeakerPod;
import dev.metallbj.speaker.layer2.ownership.ClusterView.Lookup;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The cluster as one host reads it: like all others, or as it was when the host lost the API server. */
final class HostCluster extends FakeCluster {
    /** What the host knows while it reads nothing new. */
    private record Old(
            Map<String, ServiceView> services, Collection<NodeView> nodes, long revision, long homeRevision) {}

    private final FakeCluster all;
    private Optional<Old> old = Optional.empty();

    HostCluster(FakeCluster all) {
        this.all = all;
    }

    /** Whether it reads what changes. What has changed meanwhile is read at once. */
    void reads(boolean may) {
        old = may
                ? Optional.empty()
                : Optional.of(new Old(new TreeMap<>(all.services), all.nodes(), all.revision(), all.homeRevision()));
    }

    boolean reads() {
        return old.isEmpty();
    }

    @Override
    public boolean isRead() {
        return all.isRead();
    }

    @Override
    public Lookup service(String service) {
        if (old.isEmpty()) {
            return all.service(service);
        }
        ServiceView view = old.get().services.get(service);
        return view == null ? new Lookup.Absent("serviceDeleted") : new Lookup.Present(view);
    }

    @Override
    public void forEachService(Consumer<String> reader) {
        List.copyOf(old.map(Old::services).orElse(all.services).keySet()).forEach(reader);
    }

    @Override
    public Collection<NodeView> nodes() {
        return old.map(Old::nodes).orElseGet(all::nodes);
    }

    @Override
    public long homeRevision() {
        return old.map(Old::homeRevision).orElseGet(all::homeRevision);
    }

    @Override
    public long revision() {
        return old.map(Old::revision).orElseGet(all::revision);
    }

    @Override
    public Members members() {
        return all.members();
    }

    @Override
    public Config config() {
        return all.config();
    }

    @Override
    public Collection<SpeakerPod> speakerPods() {
        return all.speakerPods();
    }
}
