package dev.metallbj.controller.overview.watch;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.metallbj.controller.overview.seen.SeenEvent;
import dev.metallbj.controller.overview.seen.SeenEvent.SeenMove;
import dev.metallbj.runtime.kubernetes.Times;
import dev.metallbj.runtime.kubernetes.model.BriefObject;
import dev.metallbj.runtime.report.Move;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** An Event. The setters are for the deserialiser only. */
@Group("")
@Version("v1")
@Kind("Event")
@Plural("events")
@JsonDeserialize(using = JsonDeserializer.None.class)
@JsonIgnoreProperties(ignoreUnknown = true)
final class EventObject extends BriefObject implements Namespaced {
    /** That a node announces a Service; users' programs read this text, so it stays as it is. */
    private static final String ASSIGNED = "nodeAssigned";

    private static final Pattern NODE = Pattern.compile("announcing from node \"([^\"]+)\"");

    private static final About NOTHING = new About("", "", "");

    private Map<String, String> annotations = Map.of();
    private About about = NOTHING;
    private boolean isOurs;
    private String type = "";
    private String reason = "";
    private String message = "";
    private Instant time = Instant.EPOCH;

    /** {@code source}. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Source(@Nullable String component) {}

    /** {@code involvedObject}. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record About(
            @Nullable String kind,
            @Nullable String namespace,
            @Nullable String name) {
        private String fullName() {
            String own = Objects.requireNonNullElse(name, "");
            return namespace == null || namespace.isEmpty() ? own : namespace + "/" + own;
        }
    }

    @Override
    public void setMetadata(ObjectMeta metadata) {
        super.setMetadata(metadata);
        annotations = Objects.requireNonNullElse(metadata.getAnnotations(), Map.of());
        later(metadata.getCreationTimestamp());
    }

    void setInvolvedObject(About involvedObject) {
        about = involvedObject;
    }

    void setSource(@Nullable Source source) {
        isOurs = source != null && source.component != null && source.component.startsWith("metallb-");
    }

    void setType(@Nullable String type) {
        this.type = Objects.requireNonNullElse(type, "").intern();
    }

    void setReason(@Nullable String reason) {
        this.reason = Objects.requireNonNullElse(reason, "").intern();
    }

    void setMessage(@Nullable String message) {
        this.message = Objects.requireNonNullElse(message, "");
    }

    void setLastTimestamp(@Nullable String lastTimestamp) {
        later(lastTimestamp);
    }

    private void later(@Nullable String text) {
        Instant other = Times.parse(text);
        time = other.isAfter(time) ? other : time;
    }

    /** Whether the controller or a speaker has written it. */
    boolean isOurs() {
        return isOurs;
    }

    /** Whether it says that a node announces by BGP: every node says so, and nothing moves. */
    boolean isRouteAnnounced() {
        return reason.equals(ASSIGNED) && message.contains("protocol \"bgp\"");
    }

    /** When it was said last. */
    Instant time() {
        return time;
    }

    /** As a plain value. */
    SeenEvent seen() {
        return new SeenEvent(
                time,
                type.equals("Warning"),
                Objects.requireNonNullElse(about.kind, "").intern(),
                about.fullName(),
                reason,
                message,
                move());
    }

    private Optional<SeenMove> move() {
        Matcher node = NODE.matcher(message);
        if (!reason.equals(ASSIGNED) || isRouteAnnounced() || !node.find()) {
            return Optional.empty();
        }
        String to = node.group(1).intern();
        return Optional.of(Move.of(annotations)
                .map(move -> new SeenMove(
                        move.from().orElse("").intern(),
                        to,
                        move.cause().name().toLowerCase(Locale.ROOT),
                        move.silent().toMillis()))
                .orElseGet(() -> new SeenMove("", to, "", 0)));
    }
}
