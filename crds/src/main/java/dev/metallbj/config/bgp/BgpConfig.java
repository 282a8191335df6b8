package dev.metallbj.config.bgp;

import java.util.List;

/** The peers and advertisements in force on one node: those that select it, in the order of their names. */
public record BgpConfig(List<Peer> peers, List<Advertisement> advertisements) {
    public static final BgpConfig EMPTY = new BgpConfig(List.of(), List.of());

    public BgpConfig {
        peers = List.copyOf(peers);
        advertisements = List.copyOf(advertisements);
    }
}
