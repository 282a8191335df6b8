package dev.metallbj.controller.diagnosis.collect;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.snapshot.EventInfo;
import dev.metallbj.runtime.kubernetes.BoundedRequests;
import dev.metallbj.runtime.kubernetes.model.BriefObject;
import dev.metallbj.runtime.kubernetes.model.Times;
import dev.metallbj.runtime.report.Move;
import dev.metallbj.text.EventReason;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The needed fields of an Event. Only Jackson calls the setters. */
@Group("")
@Version("v1")
@Kind("Event")
@Plural("events")
@JsonDeserialize(using = JsonDeserializer.None.class)
@JsonIgnoreProperties(ignoreUnknown = true)
public final class SlimEvent extends BriefObject implements Namespaced {
    /** The reason and the message of this Event are the same as MetalLB's, and do not change. */
    private static final String ASSIGNED = "nodeAssigned";

    private static final Duration LIST_TIMEOUT = Duration.ofSeconds(5);
    /** An Event that is created later than this has waited for the API server. */
    private static final Duration WRITE_TIME = Duration.ofSeconds(2);

    private static final Pattern NODE = Pattern.compile("announcing from node \"([^\"]+)\"");

    /** The name of an Event ends with its first occurrence, in hexadecimal nanoseconds, as client-go writes it. */
    private static final Pattern NAME_TIME = Pattern.compile("\\.([0-7]\\p{XDigit}{15})$");

    private Map<String, String> annotations = Map.of();
    private JsonNode involvedObject = MissingNode.getInstance();
    private boolean isFromMetallb;
    private boolean isWarning;
    private boolean isRepeated;
    private String reason = "";
    private String message = "";
    private Instant created = Instant.EPOCH;
    private Instant firstOccurrence = Instant.EPOCH;
    private Instant lastTimestamp = Instant.EPOCH;

    @Override
    public void setMetadata(ObjectMeta metadata) {
        super.setMetadata(metadata);
        annotations = Objects.requireNonNullElse(metadata.getAnnotations(), Map.of());
        created = Times.parse(metadata.getCreationTimestamp());
        Matcher time = NAME_TIME.matcher(Objects.requireNonNullElse(metadata.getName(), ""));
        firstOccurrence = Instant.EPOCH.plusNanos(time.find() ? Long.parseLong(time.group(1), 16) : 0);
    }

    void setInvolvedObject(JsonNode involvedObject) {
        this.involvedObject = involvedObject;
    }

    void setSource(JsonNode source) {
        isFromMetallb = source.path("component").asText("").startsWith("metallb-");
    }

    void setType(@Nullable String type) {
        isWarning = "Warning".equals(type);
    }

    void setCount(int count) {
        isRepeated = count > 1;
    }

    void setReason(@Nullable String reason) {
        this.reason = Objects.requireNonNullElse(reason, "").intern();
    }

    void setMessage(@Nullable String message) {
        this.message = Objects.requireNonNullElse(message, "");
    }

    void setLastTimestamp(@Nullable String lastTimestamp) {
        this.lastTimestamp = Times.parse(lastTimestamp);
    }

    /** The timestamps have only whole seconds. An Event is created late if the API server was unreachable. */
    private Instant time() {
        if (lastTimestamp.equals(Instant.EPOCH)) {
            return created;
        }
        return firstOccurrence.getEpochSecond() == lastTimestamp.getEpochSecond() ? firstOccurrence : lastTimestamp;
    }

    /** Returns whether the Event reports a BGP advertisement, which is not a move. */
    boolean isBgpAdvertisement() {
        return reason.equals(ASSIGNED) && message.contains("protocol \"bgp\"");
    }

    EventInfo info() {
        String kind = involvedObject.path("kind").asText("").intern();
        String namespace = involvedObject.path("namespace").asText("");
        String name = (namespace.isEmpty() ? "" : namespace + "/")
                + involvedObject.path("name").asText("");
        String uid = involvedObject.path("uid").asText("");
        return new EventInfo(time(), isWarning, kind, name, uid, isRepeated, reason, message, move());
    }

    private Optional<EventInfo.NodeChange> move() {
        Matcher node = NODE.matcher(message);
        if (reason.equals(ASSIGNED) && !isBgpAdvertisement() && node.find()) {
            if (isFromIsolatedSpeaker()) {
                return Optional.empty();
            }
            String to = node.group(1).intern();
            return annotatedMove(to).or(() -> Optional.of(new EventInfo.NodeChange("", to, "", 0)));
        }
        return reason.equals(EventReason.ANNOUNCE_FAILED.toString()) ? annotatedMove("") : Optional.empty();
    }

    /**
     * A speaker that reaches no other host takes over, and reports an outage of zero. If it could not reach the API server
     * either, it was cut off, and no client has followed it.
     */
    private boolean isFromIsolatedSpeaker() {
        return created.isAfter(time().plus(WRITE_TIME))
                && Move.of(annotations)
                        .filter(move -> move.cause() == Move.Cause.FAILOVER
                                && move.silent().equals(Optional.of(Duration.ZERO)))
                        .isPresent();
    }

    private Optional<EventInfo.NodeChange> annotatedMove(String to) {
        return Move.of(annotations)
                .map(move -> new EventInfo.NodeChange(
                        move.from().orElse("").intern(),
                        to,
                        move.cause().name().toLowerCase(Locale.ROOT),
                        move.silent().map(Duration::toMillis).orElse(0L)));
    }

    /** Lists the Events that either component emitted on objects with the Service's name, newest first. Blocks. */
    public static List<EventInfo> list(KubernetesClient client, ServiceKey service) {
        var events = new BoundedRequests(client, LIST_TIMEOUT)
                .send(bounded -> bounded.resources(SlimEvent.class)
                        .inNamespace(service.namespace())
                        .withField("involvedObject.name", service.name())
                        .list());
        return events.getItems().stream()
                .filter(event -> event.isFromMetallb)
                .map(SlimEvent::info)
                .sorted(Comparator.comparing(EventInfo::exactTime).reversed())
                .toList();
    }
}
