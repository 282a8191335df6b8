package dev.metallbj.speaker.membership;

import dev.metallbj.config.IpAddress;
import java.util.List;

/**
 * The speaker Pod of a node.
 *
 * @param node the node's name
 * @param addresses {@code status.podIPs}. With host networking these are the node's, at most one per family
 * @param version the label {@code app.kubernetes.io/version}, otherwise the image tag, otherwise empty
 */
public record SpeakerPod(String node, List<IpAddress> addresses, String version) {
    public SpeakerPod {
        addresses = List.copyOf(addresses);
    }
}
