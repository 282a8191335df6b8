package dev.metallbj.runtime.report;

import dev.metallbj.crd.ConfigurationState;
import dev.metallbj.crd.ParsedConfig;
import dev.metallbj.runtime.kubernetes.informer.Informers;
import dev.metallbj.runtime.kubernetes.informer.ObjectCache;
import dev.metallbj.runtime.kubernetes.informer.Selection;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Reports in a component's ConfigurationState whether the configuration is valid, and if not, why. While the component
 * may write, it watches that object, recreates it if it is deleted, and reverts edits. All methods must be called on
 * the thread that owns the writes.
 */
public final class ConfigurationReport {

    /**
     * Identifies the reporting component. The values are those of MetalLB 0.16, which users and dashboards rely on.
     *
     * @param name the object's name
     * @param labels the object's labels
     * @param condition the type of the condition that describes the configuration
     */
    public record Component(String name, Map<String, String> labels, String condition) {
        private static final String TYPE_LABEL = "metallb.io/component-type";
        private static final String NODE_LABEL = "metallb.io/node-name";

        /** The controller that holds the Lease. */
        public static final Component CONTROLLER =
                new Component("controller", Map.of(TYPE_LABEL, "controller"), "poolReconcilerValid");

        /** Returns the speaker of a node. */
        public static Component speaker(String node) {
            return new Component(
                    BoundedText.name("speaker-" + node, BoundedText.MAX_NAME),
                    Map.of(TYPE_LABEL, "speaker", NODE_LABEL, BoundedText.name(node, BoundedText.MAX_LABEL)),
                    "configReconcilerValid");
        }
    }

    private final KubernetesClient client;
    private final String namespace;
    private final Component component;
    private final Supplier<List<OwnerReference>> ownerReferences;
    private final Executor owner;
    private final InstantSource clock;
    private final BatchedWrites writes;
    private Optional<Watch> watch = Optional.empty();
    private Optional<DesiredConfigurationStatus> verdict = Optional.empty();
    private Collection<String> awayFromHome = List.of();
    private NodeReport node = NodeReport.NONE;

    private record Watch(Informers informers, ObjectCache<ConfigurationState> objects, AtomicBoolean listed) {}

    /**
     * Creates an instance that neither watches nor writes until {@link #begin}.
     *
     * @param namespace the component's namespace
     * @param ownerReferences returns the owners with which the object is created; called on a request thread
     * @param executors provides the owning thread
     * @param clock for {@code lastTransitionTime}
     */
    public ConfigurationReport(
            KubernetesClient client,
            String namespace,
            Component component,
            Supplier<List<OwnerReference>> ownerReferences,
            BatchedWrites.Scheduling executors,
            InstantSource clock) {
        this.client = client;
        this.namespace = namespace;
        this.component = component;
        this.ownerReferences = ownerReferences;
        this.owner = executors.owner();
        this.clock = clock;
        this.writes = new BatchedWrites("configuration state", executors, this::pendingWrites);
    }

    /** Starts watching and writing the object. */
    public void begin(WritePermission permit) {
        // The controller does not use a JOSDK cache for this. All of those must sync before an IP is assigned, and a
        // role from before an upgrade may not allow this watch.
        AtomicBoolean listed = new AtomicBoolean();
        Informers informers = new Informers(client);
        ObjectCache<ConfigurationState> objects = informers.add(
                Selection.one(namespace, component.name(), ConfigurationState.class),
                change -> owner.execute(writes::changed));
        watch = Optional.of(new Watch(informers, objects, listed));
        // The listener is not called if the object does not exist.
        informers.start(() -> {
            listed.set(true);
            owner.execute(writes::changed);
        });
        writes.begin(permit);
    }

    /** Stops watching and writing. */
    public void end() {
        writes.end();
        watch.ifPresent(open -> open.informers().close());
        watch = Optional.empty();
    }

    /** Reports the result of parsing the configuration. */
    public void read(ParsedConfig parsed) {
        verdict = Optional.of(DesiredConfigurationStatus.of(component.condition(), parsed));
        writes.changed();
    }

    /**
     * Reports the Services that this speaker announces although it is not their home node.
     *
     * @param services the namespace/name of each; the collection is read before each write, so it may keep changing
     */
    public void awayFromHome(Collection<String> services) {
        awayFromHome = services;
        writes.changed();
    }

    /** Reports the current state of this speaker's node. */
    public void node(NodeReport report) {
        node = report;
        writes.changed();
    }

    private List<StateWrite> pendingWrites() {
        if (verdict.isEmpty() || watch.isEmpty()) {
            return List.of();
        }
        ObjectCache<ConfigurationState> objects = watch.get().objects();
        if (!objects.synced()) {
            if (watch.get().listed().get()) {
                writes.changed(); // The object has been listed but is not in the cache yet.
            }
            return List.of();
        }
        Optional<ConfigurationState> present = objects.get(namespace + "/" + component.name());
        List<DesiredCondition> others = new ArrayList<>(node.statements());
        ServicesAwayFromHome.of(awayFromHome).ifPresent(others::add);
        DesiredConfigurationStatus all = verdict.get().with(others);
        boolean same = present.isPresent() && all.isIn(present.get().getStatus());
        return same ? List.of() : List.of(new StateWrite(all, present));
    }

    /** Creates the object if it is missing, and writes its status. */
    private final class StateWrite implements BatchedWrites.Write {

        private final DesiredConfigurationStatus verdict;
        private final Optional<ConfigurationState> present;

        StateWrite(DesiredConfigurationStatus verdict, Optional<ConfigurationState> present) {
            this.verdict = verdict;
            this.present = present;
        }

        @Override
        public String object() {
            return "ConfigurationState " + namespace + "/" + component.name();
        }

        @Override
        public boolean send(WritePermission permit) {
            Optional<ConfigurationState> object = present.or(() -> permit.write(this::create));
            return object.isPresent()
                    && permit.write(writer -> patch(writer, object.get())).isPresent();
        }

        private ConfigurationState create(KubernetesClient writer) {
            ConfigurationState object = new ConfigurationState();
            object.getMetadata().setNamespace(namespace);
            object.getMetadata().setName(component.name());
            object.getMetadata().setLabels(component.labels());
            object.getMetadata().setOwnerReferences(ownerReferences.get());
            return writer.resource(object).create();
        }

        /** Replaces all conditions, because only this component writes the object. */
        private String patch(KubernetesClient writer, ConfigurationState object) {
            Map<String, Object> status = new HashMap<>();
            status.put("result", verdict.result());
            status.put("errorSummary", verdict.summary().isEmpty() ? null : verdict.summary());
            status.put("conditions", verdict.conditions(object.getStatus(), clock.instant()));
            return StatusPatch.write(writer, object, status);
        }
    }
}
