package dev.metallbj.controller.placement;

import dev.metallbj.runtime.kubernetes.events.EventRecorder;
import dev.metallbj.runtime.kubernetes.events.ObjectRef;
import dev.metallbj.runtime.kubernetes.informer.Change;
import dev.metallbj.runtime.kubernetes.model.Node;
import dev.metallbj.runtime.log.LogEvent;
import dev.metallbj.text.EventReason;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Emits an Event on each Node whose CPU architecture the speaker image does not support. Only the leader emits it,
 * once, and again if the Node changes. Any thread.
 */
public final class UnsupportedNodeReporter {

    private static final Logger LOG = LoggerFactory.getLogger(UnsupportedNodeReporter.class);

    private final ImageArchitectures architectures;
    private final BiConsumer<String, String> warning;
    /** The architecture of each node that has no image, by node name. It is empty if the node lacks the label. */
    private final Map<String, String> unsupportedNodes = new HashMap<>();

    private final Set<String> reported = new HashSet<>();
    private boolean isLeader;

    /** @param supported the supported CPU architectures; if empty, no Event is emitted */
    public UnsupportedNodeReporter(List<String> supported, EventRecorder events) {
        this(
                supported,
                (node, message) -> events.record(
                        ObjectRef.node(node), EventRecorder.Type.WARNING, EventReason.NO_IMAGE_FOR_PROCESSOR, message));
    }

    /** @param warning receives a node's name and the Event's message; must not block */
    UnsupportedNodeReporter(List<String> supported, BiConsumer<String, String> warning) {
        this.architectures = new ImageArchitectures(supported);
        this.warning = warning;
    }

    /** Must be called for every change of a Node. */
    public synchronized void nodeChanged(Change<Node> change) {
        String node = change.key();
        Optional<String> architecture =
                change.kind() == Change.Kind.DELETED ? Optional.empty() : withoutImage(change.object());
        if (architecture.isEmpty()) {
            unsupportedNodes.remove(node);
            reported.remove(node);
        } else if (!architecture.get().equals(unsupportedNodes.put(node, architecture.get()))) {
            reported.remove(node);
            emitEvent(node, architecture.get());
        }
    }

    /** Starts to emit Events. Call this when the controller becomes the leader. */
    public synchronized void begun() {
        isLeader = true;
        unsupportedNodes.forEach(this::emitEvent);
    }

    /** Stops emitting Events. */
    public synchronized void ended() {
        isLeader = false;
    }

    private Optional<String> withoutImage(Node node) {
        Map<String, String> labels = node.getMetadata().getLabels();
        return labels == null ? Optional.empty() : architectures.missing(labels);
    }

    private void emitEvent(String node, String architecture) {
        if (!isLeader || !reported.add(node)) {
            return;
        }
        String message = "No speaker runs on this node, so it announces no IPs: "
                + architectures.cause(architecture)
                + ". "
                + architectures.remedy(architecture);
        LOG.atWarn()
                .addKeyValue("event", LogEvent.NO_IMAGE_FOR_PROCESSOR)
                .addKeyValue("node", node)
                .addKeyValue("processor", architecture)
                .log(message);
        warning.accept(node, message);
    }
}
