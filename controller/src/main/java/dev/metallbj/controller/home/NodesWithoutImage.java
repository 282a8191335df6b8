package dev.metallbj.controller.home;

import dev.metallbj.runtime.kubernetes.Change;
import dev.metallbj.runtime.kubernetes.EventRecorder;
import dev.metallbj.runtime.kubernetes.ObjectRef;
import dev.metallbj.runtime.kubernetes.model.Node;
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
public final class NodesWithoutImage {

    private static final Logger LOG = LoggerFactory.getLogger(NodesWithoutImage.class);

    private final ImageProcessors processors;
    private final BiConsumer<String, String> warning;
    /** The labels of the nodes that have no image, by the nodes' names; empty = no label. */
    private final Map<String, String> found = new HashMap<>();

    private final Set<String> said = new HashSet<>();
    private boolean leads;

    /** @param made the supported CPU architectures; if empty, no Event is emitted */
    public NodesWithoutImage(List<String> made, EventRecorder events) {
        this(
                made,
                (node, message) -> events.record(
                        ObjectRef.node(node), EventRecorder.Type.WARNING, "NoImageForProcessor", message));
    }

    /** @param warning receives a node's name and the Event's message; must not block */
    NodesWithoutImage(List<String> made, BiConsumer<String, String> warning) {
        this.processors = new ImageProcessors(made);
        this.warning = warning;
    }

    /** Must be called for every change of a Node. */
    public synchronized void nodeChanged(Change<Node> change) {
        String node = change.key();
        Optional<String> processor =
                change.kind() == Change.Kind.DELETED ? Optional.empty() : withoutImage(change.object());
        if (processor.isEmpty()) {
            found.remove(node);
            said.remove(node);
        } else if (!processor.get().equals(found.put(node, processor.get()))) {
            said.remove(node);
            emitEvent(node, processor.get());
        }
    }

    /** This controller leads. */
    public synchronized void begun() {
        leads = true;
        found.forEach(this::emitEvent);
    }

    /** It does no more. */
    public synchronized void ended() {
        leads = false;
    }

    private Optional<String> withoutImage(Node node) {
        Map<String, String> labels = node.getMetadata().getLabels();
        return labels == null ? Optional.empty() : processors.missing(labels);
    }

    private void emitEvent(String node, String processor) {
        if (!leads || !said.add(node)) {
            return;
        }
        String message = "No speaker runs on this node, so it announces no IPs: "
                + processors.cause(processor)
                + ". "
                + processors.remedy(processor);
        LOG.atWarn()
                .addKeyValue("event", "noImageForProcessor")
                .addKeyValue("node", node)
                .addKeyValue("processor", processor)
                .log(message);
        warning.accept(node, message);
    }
}
