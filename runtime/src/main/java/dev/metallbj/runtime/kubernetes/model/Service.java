package dev.metallbj.runtime.kubernetes.model;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.metallbj.config.HomeNode;
import dev.metallbj.runtime.kubernetes.model.ServiceStatus.LoadBalancerStatus;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A Service, with only the fields that affect its load balancer IPs, and only MetalLB's annotations. */
@Group("")
@Version("v1")
@Kind("Service")
@Plural("services")
@JsonDeserialize(using = JsonDeserializer.None.class)
@JsonIgnoreProperties(ignoreUnknown = true)
public final class Service extends BriefObject implements Namespaced {

    /** The annotation that lists the Service's current and previous IPs, newest first. */
    public static final String ADDRESS_HISTORY = "metallb.io/address-history";

    /** The annotation that names the pool of the Service's IPs. */
    public static final String ALLOCATED_FROM = "metallb.io/ip-allocated-from-pool";

    /** Kubernetes does not limit the number of finalizers. */
    private static final int MAX_FINALIZERS = 5;

    private record Deletion(String timestamp, List<String> finalizers) {}

    private String name = "";
    // The fields of a Uid are inlined, which saves 16 bytes.
    private long uidHigh;
    private long uidLow;
    private String uidText = "";

    /** In seconds since the epoch. */
    private long created = Instant.MAX.getEpochSecond();

    private @Nullable Deletion deletion;
    private int generation;
    private Map<String, String> labels = Map.of();
    private Map<String, String> annotations = Map.of();
    private ServiceSpec spec = ServiceSpec.EMPTY;
    private List<LoadBalancerIngress> ingress = List.of();
    private List<Condition> conditions = List.of();

    /** From the condition. After {@link #keepForAnnouncing}, the effective home node. */
    private @Nullable HomeNode storedHome;

    /** From the annotation, once {@link #keepForAssigning} has taken it out of the map. */
    private @Nullable HomeNode annotatedHome;

    // Nearly every history lists only the current IPs. A flag then replaces the string.
    private @Nullable String storedHistory;
    private boolean storedHistoryIsIngress;
    private boolean annotatedHistoryIsIngress;

    // Without a condition, storedHome and storedHistory hold what adopt() took from the previous version.
    private boolean hasHomeCondition;
    private boolean hasHistoryCondition;
    private boolean assignedConditionRemoved;

    @Override
    public String name() {
        return name;
    }

    /** Returns {@code metadata.uid}, or an empty string if it is unset. */
    public String uid() {
        return id().toString();
    }

    /** Returns whether both have the same UID, so that neither is a recreated Service with the same name. */
    public boolean isSameAs(Service other) {
        return id().equals(other.id());
    }

    private Uid id() {
        return new Uid(uidHigh, uidLow, uidText);
    }

    /** Returns {@code metadata.creationTimestamp}, or the last second of {@link Instant#MAX} if it is unset. */
    public Instant created() {
        return Instant.ofEpochSecond(created);
    }

    /** Returns {@code metadata.generation}, or 0 if it is unset. */
    public long generation() {
        return generation;
    }

    /**
     * Returns the labels of a LoadBalancer Service. Those of other types are dropped, because no selector uses them.
     */
    public Map<String, String> labels() {
        return labels;
    }

    /**
     * Returns the annotations with a MetalLB prefix. Two of them can be missing here: use {@link #homeAnnotation} and
     * {@link #historyAnnotation}.
     */
    public Map<String, String> annotations() {
        return annotations;
    }

    /**
     * Returns the effective home node (behaviour 5.9). This is the {@value ServiceStatus#HOME} condition, unless the
     * annotation holds a bare node name, which is a user's request, or a newer revision, as stored formats
     * before 6 leave it. A removed condition still counts (see {@link #adopt}). Without one, the annotation applies.
     */
    public Optional<HomeNode> home() {
        String text = annotations.getOrDefault(HomeNode.ANNOTATION, "");
        HomeNode annotated = annotatedHome != null || text.isEmpty() ? annotatedHome : Compact.home(text, revision());
        if (storedHome == null) {
            return Optional.ofNullable(annotated);
        }
        boolean isFromOtherCluster = revision() != 0 && storedHome.revision() > revision();
        HomeNode stored = isFromOtherCluster ? new HomeNode(storedHome.name(), revision()) : storedHome;
        if (annotated == null) {
            return Optional.of(stored);
        }
        boolean isRequest = annotatedHome == null && !text.contains("@");
        boolean isValid = annotatedHome != null || annotated.text().equals(text);
        return Optional.of(isRequest || isValid && annotated.revision() > stored.revision() ? annotated : stored);
    }

    /** Returns the message of the {@value ServiceStatus#HOME} condition. Not valid after {@link #keepForAnnouncing}. */
    public Optional<String> homeCondition() {
        return hasHomeCondition ? lastHomeCondition() : Optional.empty();
    }

    /** Like {@link #homeCondition}, but includes a condition that another client removed. */
    public Optional<String> lastHomeCondition() {
        return Optional.ofNullable(storedHome).map(HomeNode::text);
    }

    /** Returns the message of the {@value ServiceStatus#ADDRESS_HISTORY} condition. */
    public Optional<String> historyCondition() {
        return hasHistoryCondition ? lastHistoryCondition() : Optional.empty();
    }

    /** Like {@link #historyCondition}, but includes a condition that another client removed. */
    public Optional<String> lastHistoryCondition() {
        return storedHistoryIsIngress ? Optional.of(addresses()) : Optional.ofNullable(storedHistory);
    }

    /** Returns whether another client removed the {@value ServiceStatus#ASSIGNED} condition. */
    public boolean isAssignedConditionRemoved() {
        return assignedConditionRemoved;
    }

    /** Returns the value of the {@value #ADDRESS_HISTORY} annotation. */
    public Optional<String> historyAnnotation() {
        return annotatedHistoryIsIngress
                ? Optional.of(addresses())
                : Optional.ofNullable(annotations.get(ADDRESS_HISTORY));
    }

    @Override
    public boolean isMarkedForDeletion() {
        return deletion != null;
    }

    /** Returns the first few finalizers of a Service that is being deleted, and otherwise none. */
    public List<String> awaitedFinalizers() {
        return deletion == null ? List.of() : deletion.finalizers;
    }

    @Override
    public ObjectMeta getMetadata() {
        ObjectMeta metadata = super.getMetadata();
        metadata.setUid(uid());
        metadata.setLabels(labels);
        metadata.setAnnotations(annotations);
        if (generation != 0) {
            metadata.setGeneration((long) generation);
        }
        if (created != Instant.MAX.getEpochSecond()) {
            metadata.setCreationTimestamp(created().toString());
        }
        if (deletion != null) {
            metadata.setDeletionTimestamp(deletion.timestamp);
        }
        return metadata;
    }

    @Override
    public void setMetadata(ObjectMeta metadata) {
        super.setMetadata(metadata);
        name = Compact.text(metadata.getName());
        Uid uid = Uid.of(Compact.text(metadata.getUid()));
        uidHigh = uid.high();
        uidLow = uid.low();
        uidText = uid.text();
        created = seconds(Compact.text(metadata.getCreationTimestamp()));
        String deleted = Compact.text(metadata.getDeletionTimestamp());
        deletion = deleted.isEmpty()
                ? null
                : new Deletion(
                        deleted,
                        metadata.getFinalizers().stream().limit(MAX_FINALIZERS).toList());
        generation = (int) Math.min(Integer.MAX_VALUE, Objects.requireNonNullElse(metadata.getGeneration(), 0L));
        labels = Compact.map(metadata.getLabels());
        annotations = Compact.annotations(metadata.getAnnotations());
        annotatedHome = null;
        annotatedHistoryIsIngress = false;
        dropUnusedLabels();
        compactHistory();
    }

    private void dropUnusedLabels() {
        if (!spec.type().isEmpty() && !spec.type().equals(ServiceSpec.LOAD_BALANCER)) {
            labels = Map.of();
        }
    }

    /**
     * Replaces a history annotation that lists only the current IPs with a flag. This is the usual case, and it lets
     * thousands of Services share one annotation map.
     */
    private void compactHistory() {
        String history = annotations.get(ADDRESS_HISTORY);
        if (history != null && !ingress.isEmpty() && history.equals(addresses())) {
            annotations = Compact.without(ADDRESS_HISTORY, annotations);
            annotatedHistoryIsIngress = true;
        }
    }

    private String addresses() {
        StringBuilder addresses = new StringBuilder();
        for (LoadBalancerIngress entry : ingress) {
            addresses.append(addresses.isEmpty() ? "" : ",").append(entry.ip());
        }
        return addresses.toString();
    }

    // Parses the API server's format directly. Instant.parse would take a tenth of the time needed to read a Service.
    private static long seconds(String time) {
        try {
            if (time.length() != 20 || time.charAt(19) != 'Z' || time.charAt(10) != 'T') {
                return Instant.parse(time).getEpochSecond();
            }
            return LocalDateTime.of(
                            number(time, 0, 4),
                            number(time, 5, 7),
                            number(time, 8, 10),
                            number(time, 11, 13),
                            number(time, 14, 16),
                            number(time, 17, 19))
                    .toEpochSecond(ZoneOffset.UTC);
        } catch (DateTimeException | NumberFormatException e) {
            return Instant.MAX.getEpochSecond();
        }
    }

    private static int number(String text, int begin, int end) {
        return Integer.parseInt(text, begin, end, 10);
    }

    public ServiceSpec getSpec() {
        return spec;
    }

    public void setSpec(ServiceSpec spec) {
        this.spec = spec;
        dropUnusedLabels();
    }

    /**
     * Drops the fields that only allocation needs: cluster IPs, IP families, ports, the selector and most annotations.
     * Thousands of Services can then share one spec and one annotation map, because the home node is stored separately.
     */
    public void keepForAnnouncing() {
        storedHome = home().orElse(null);
        storedHistory = null;
        storedHistoryIsIngress = false;
        annotations = Compact.only(key -> key.endsWith("/allow-shared-ip") || key.equals(ALLOCATED_FROM), annotations);
        spec = Compact.shared(new ServiceSpec(
                spec.type(),
                "",
                List.of(),
                List.of(),
                "",
                spec.externalTrafficPolicy(),
                "",
                spec.loadBalancerClass(),
                List.of(),
                Map.of()));
    }

    /** Returns a new object with the IPs and the {@value ServiceStatus#ASSIGNED} condition. */
    public ServiceStatus getStatus() {
        return new ServiceStatus(new LoadBalancerStatus(ingress), conditions);
    }

    public void setStatus(ServiceStatus status) {
        ingress = status.loadBalancer().ingress();
        conditions = Compact.assignedCondition(status.assigned());
        storedHome = status.message(ServiceStatus.HOME)
                .filter(message -> message.contains("@"))
                .map(message -> Compact.home(message, 0))
                .orElse(null);
        String history = status.message(ServiceStatus.ADDRESS_HISTORY).orElse(null);
        storedHistoryIsIngress = history != null && history.equals(addresses());
        storedHistory = storedHistoryIsIngress ? null : history;
        hasHomeCondition = storedHome != null;
        hasHistoryCondition = history != null;
        compactHistory();
    }

    /**
     * Moves a home annotation that the controller wrote into its own field, so that thousands of Services can share one
     * annotation map. {@link #homeAnnotation} still returns it.
     */
    public void keepForAssigning() {
        String text = annotations.getOrDefault(HomeNode.ANNOTATION, "");
        HomeNode read = Compact.home(text, revision());
        if (read != null && read.text().equals(text)) {
            annotatedHome = read.equals(storedHome) ? storedHome : read;
            annotations = Compact.without(HomeNode.ANNOTATION, annotations);
        }
    }

    /** Returns the value of the {@link HomeNode#ANNOTATION} annotation. Not valid after {@link #keepForAnnouncing}. */
    public Optional<String> homeAnnotation() {
        return Optional.ofNullable(annotations.get(HomeNode.ANNOTATION))
                .or(() -> Optional.ofNullable(annotatedHome).map(HomeNode::text));
    }

    /**
     * Also remembers the conditions that this version lacks, because a client that replaces {@code status.conditions}
     * removes them by accident. The speakers keep using the home node, and the controller writes the conditions again.
     */
    @Override
    public void adopt(BriefObject before) {
        super.adopt(before);
        if (before instanceof Service service) {
            // After etcd is restored, the resourceVersion goes backwards, and the previous version no longer applies.
            if (spec.type().equals(ServiceSpec.LOAD_BALANCER)
                    && isSameAs(service)
                    && revision() >= service.revision()) {
                rememberRemovedConditions(service);
            }
            name = same(name, service.name);
            uidText = same(uidText, service.uidText);
            labels = same(labels, service.labels);
            annotations = same(annotations, service.annotations);
            spec = same(spec, service.spec);
            ingress = same(ingress, service.ingress);
            conditions = same(conditions, service.conditions);
            storedHome = Objects.equals(storedHome, service.storedHome) ? service.storedHome : storedHome;
            annotatedHome = Objects.equals(annotatedHome, storedHome) ? storedHome : annotatedHome;
        }
    }

    private void rememberRemovedConditions(Service before) {
        assignedConditionRemoved =
                conditions.isEmpty() && (!before.conditions.isEmpty() || before.assignedConditionRemoved);
        if (!hasHistoryCondition) {
            storedHistory = before.lastHistoryCondition().orElse(null);
        }
        // After keepForAnnouncing, storedHome comes from the annotation, which may be a request or an outdated copy.
        if (!hasHomeCondition
                && before.storedHome != null
                && (storedHome == null || storedHome.revision() < before.storedHome.revision())
                && !ingress.isEmpty()
                && addresses().equals(before.addresses())) {
            storedHome = before.storedHome;
        }
    }
}
