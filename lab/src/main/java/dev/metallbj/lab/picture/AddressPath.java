package dev.metallbj.lab.picture;

import java.util.List;

/**
 * The path of an IP from its pool to a client.
 *
 * @param service the Service as namespace/name
 * @param speakers in election order; the first announces the IP
 * @param client the client's IP
 * @param answerMillis the time from the client's ARP request to the reply
 */
public record AddressPath(
        String service, String pool, String ip, List<Speaker> speakers, String client, double answerMillis) {
    /** A speaker's node name and MAC. */
    public record Speaker(String node, String mac) {}

    public AddressPath {
        speakers = List.copyOf(speakers);
    }
}
