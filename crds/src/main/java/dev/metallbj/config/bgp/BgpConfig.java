package dev.metallbj.config.bgp;

import java.util.List;

/** The peers and advertisements that select one node, sorted by name. */
public record BgpConfig(List<Peer> peers, List<Advertisement> advertisements) {
    public static final BgpConfig EMPTY = new BgpConfig(List.of(), List.of());

    public BgpConfig {
        peers = List.copyOf(peers);
        advertisements = List.copyOf(advertisements);
    }
}
