package dev.metallbj.controller.overview.seen;

import java.util.List;

/**
 * That a node announces a Service by BGP, as its speaker reports it in a ServiceBGPStatus.
 *
 * @param peers names of the BGPPeers that the route is meant for, whether their sessions are up or not
 */
public record SeenRoute(String node, List<String> peers) {
    public SeenRoute {
        peers = List.copyOf(peers);
    }
}
