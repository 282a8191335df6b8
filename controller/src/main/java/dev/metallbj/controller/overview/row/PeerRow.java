package dev.metallbj.controller.overview.row;

import dev.metallbj.controller.overview.Level;
import java.util.List;

/**
 * A BGPPeer.
 *
 * @param router its address or interface; empty while no node has a session with it
 * @param sessions how many nodes have one with it, up or down
 * @param established how many of them are up
 * @param changes the last ones, the newest first
 */
public record PeerRow(
        String name, Level level, String router, int sessions, int established, List<SessionChange> changes) {}
