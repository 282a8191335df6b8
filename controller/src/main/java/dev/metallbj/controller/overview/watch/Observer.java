package dev.metallbj.controller.overview.watch;

import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.home.choice.Announcers;
import dev.metallbj.controller.overview.Observed;
import dev.metallbj.controller.overview.seen.Installation;
import dev.metallbj.controller.overview.seen.SeenBgp;
import dev.metallbj.controller.overview.seen.SeenNode;
import dev.metallbj.controller.overview.seen.SeenPool;
import dev.metallbj.controller.overview.seen.SeenSpeaker;
import dev.metallbj.controller.overview.seen.SeenState;
import dev.metallbj.controller.overview.seen.SeenState.SeenCondition;
import dev.metallbj.controller.overview.seen.SeenState.SeenLink;
import dev.metallbj.controller.overview.seen.SeenState.SeenProblem;
import dev.metallbj.controller.overview.seen.SeenState.Severity;
import dev.metallbj.crd.ConfigParser;
import dev.metallbj.crd.ConfigurationState;
import dev.metallbj.crd.ConfigurationState.ConditionStatus;
import dev.metallbj.crd.ConfigurationState.Result;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.crd.ParsedConfig;
import dev.metallbj.election.Endpoints;
import dev.metallbj.election.NodeView;
import dev.metallbj.runtime.kubernetes.Times;
import dev.metallbj.runtime.kubernetes.model.Node;
import dev.metallbj.runtime.report.ConfigurationReport.Component;
import dev.metallbj.runtime.report.NodeReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Puts together what is known at one moment. What has not changed since the last moment is not made anew. One thread at a time. */
final class Observer {
    private static final String CONTROLLER = "";

    private final Sources sources;
    private final Reports reports;
    private final ServiceMap services;
    private long poolsSeen = -1;
    private long speakersSeen = -1;
    private long nodesSeen = -1;
    private long reportsSeen = -1;
    private Config config = Config.EMPTY;
    private Map<String, SeenPool> pools = Map.of();
    private Map<String, String> namespaceLabels = Map.of();
    private Map<String, SeenNode> nodes = Map.of();
    private Map<String, SeenSpeaker> speakers = Map.of();
    private Map<String, SeenState> states = Map.of();
    private SeenBgp bgp = SeenBgp.NONE;

    Observer(Sources sources, Reports reports) {
        this.sources = sources;
        this.reports = reports;
        this.services = new ServiceMap(sources.services(), sources.lbClass());
    }

    /** The same as long as nothing has changed but Services. */
    long changes() {
        return sources.pools().changes()
                + sources.speakers().changes()
                + sources.nodes().changes()
                + reports.changes();
    }

    /** @param endpoints those that were asked for */
    Observed now(Instant time, Map<ServiceKey, Endpoints> endpoints) {
        long speakersNow = sources.speakers().changes();
        long poolsNow = sources.pools().changes();
        if (poolsNow != poolsSeen || speakersNow != speakersSeen) {
            readPools();
            speakers = speakers();
            namespaceLabels = sources.pools().labelsOf(sources.namespace());
        }
        long reportsNow = reports.changes();
        if (poolsNow != poolsSeen || reportsNow != reportsSeen) {
            bgp = reports.bgp().seen(config.pools());
        }
        poolsSeen = poolsNow;
        speakersSeen = speakersNow;
        long nodesNow = sources.nodes().changes();
        if (nodesNow != nodesSeen) {
            nodes = nodes();
        }
        if (nodesNow != nodesSeen || reportsNow != reportsSeen) {
            states = states();
        }
        nodesSeen = nodesNow;
        reportsSeen = reportsNow;
        return new Observed(
                time,
                new Installation(
                        sources.version(),
                        sources.namespace(),
                        namespaceLabels,
                        sources.health().missing()),
                nodes,
                speakers,
                config,
                pools,
                services,
                reports.announcements(),
                states,
                reports.events(),
                endpoints,
                reports.missing(),
                bgp);
    }

    /** Pools that cannot be used leave the last good ones in force, here as everywhere. */
    private void readPools() {
        List<IPAddressPool> objects = sources.pools().seen();
        if (ConfigParser.parse(objects, List.of()) instanceof ParsedConfig.Valid valid) {
            config = new Config(
                    valid.config().pools(),
                    sources.speakers()
                            .announcers()
                            .map(Announcers::advertisements)
                            .orElse(List.of()));
        }
        Map<String, SeenPool> use = new HashMap<>();
        for (IPAddressPool pool : objects) {
            IPAddressPool.Status status = pool.getStatus();
            if (status != null) {
                use.put(
                        pool.getMetadata().getName(),
                        new SeenPool(
                                number(status.assignedIPv4()),
                                number(status.availableIPv4()),
                                number(status.assignedIPv6()),
                                number(status.availableIPv6())));
            }
        }
        pools = use;
    }

    private static long number(@Nullable Long value) {
        return value == null ? 0 : value;
    }

    /** Of two Pods of a node, as in a rolling update, the ready one. */
    private Map<String, SeenSpeaker> speakers() {
        Map<String, SeenSpeaker> byNode = new HashMap<>();
        sources.speakers()
                .forEachPod(pod -> byNode.merge(pod.node(), pod, (one, other) -> one.isReady() ? one : other));
        return byNode;
    }

    private Map<String, SeenNode> nodes() {
        Map<String, SeenNode> byName = new HashMap<>();
        sources.nodes().forEach(node -> {
            SeenNode seen = seen(node);
            byName.put(seen.name(), seen);
        });
        return byName;
    }

    private static SeenNode seen(Node node) {
        List<IpAddress> addresses = new ArrayList<>();
        node.getStatus()
                .addresses()
                .forEach(one -> IpAddress.tryParse(one.address()).ifPresent(addresses::add));
        Map<String, String> labels = node.getMetadata().getLabels();
        return new SeenNode(
                new NodeView(
                        node.getMetadata().getName(),
                        labels == null ? Map.of() : labels,
                        node.isTrue("NetworkUnavailable"),
                        node.getSpec().unschedulable(),
                        node.ownAddresses()),
                node.isTrue("Ready"),
                addresses);
    }

    private Map<String, SeenState> states() {
        Map<String, ConfigurationState> objects = new HashMap<>(reports.states());
        Map<String, SeenState> byNode = new HashMap<>();
        // Its name may have been cut, so the node tells the object and not the other way round.
        for (String node : nodes.keySet()) {
            ConfigurationState state = objects.remove(Component.speaker(node).name());
            if (state != null) {
                byNode.put(node, seen(state, node));
            }
        }
        objects.forEach((name, state) -> {
            String node = name.equals(Component.CONTROLLER.name()) ? CONTROLLER : name.replaceFirst("^speaker-", "");
            byNode.put(node, seen(state, node));
        });
        return byNode;
    }

    private static SeenState seen(ConfigurationState object, String node) {
        ConfigurationState.Status status = object.getStatus();
        Optional<Boolean> isValid = status == null || status.result() == Result.UNKNOWN
                ? Optional.empty()
                : Optional.of(status.result() == Result.VALID);
        NodeReport report = NodeReport.of(status);
        return new SeenState(
                object.getMetadata().getName(),
                node,
                isValid,
                status == null ? "" : status.errorSummary(),
                status == null
                        ? List.of()
                        : status.conditions().stream().map(Observer::seen).toList(),
                report.version(),
                report.links().stream()
                        .map(link -> new SeenLink(link.name(), link.mac(), link.up()))
                        .toList(),
                report.problems().stream().map(Observer::seen).toList());
    }

    private static SeenCondition seen(ConfigurationState.Condition one) {
        return new SeenCondition(
                one.type(),
                one.status() == ConditionStatus.TRUE
                        ? "True"
                        : one.status() == ConditionStatus.FALSE ? "False" : "Unknown",
                one.reason(),
                one.message(),
                Times.parse(one.lastTransitionTime()));
    }

    private static SeenProblem seen(NodeReport.Problem one) {
        return new SeenProblem(
                Severity.valueOf(one.severity().name()), one.kind(), one.subject(), one.text(), one.remedy());
    }
}
