package dev.metallbj.memberlist.state;

import dev.metallbj.memberlist.wire.MemberStatus;
import dev.metallbj.memberlist.wire.NodeState;
import dev.metallbj.memberlist.wire.Versions;
import java.util.List;
import java.util.Optional;

/**
 * Checks that two groups are compatible: every node's current version must be in the range that all alive nodes
 * support.
 *
 * <p>As in hashicorp/memberlist, dead nodes are also checked, so one dead node with other versions causes the whole
 * push/pull sync to be rejected.
 */
final class VersionCheck {
    private static final int MAX_VERSION = 255;

    private final Range protocol = new Range();
    private final Range delegate = new Range();

    private VersionCheck() {}

    /** Returns whether two nodes are compatible with each other. */
    static boolean areCompatible(Versions one, Versions other) {
        VersionCheck check = new VersionCheck();
        check.restrict(one);
        check.restrict(other);
        return check.isSupported(one) && check.isSupported(other);
    }

    /** Returns the reason for rejecting the sync, in hashicorp/memberlist's words, or empty if it is accepted. */
    static Optional<String> refusal(List<NodeState> remote, List<Node> local) {
        VersionCheck check = new VersionCheck();
        for (NodeState node : remote) {
            // Absent versions do not restrict the range.
            if (node.status() == MemberStatus.ALIVE && !node.versions().equals(Versions.NONE)) {
                check.restrict(node.versions());
            }
        }
        for (Node node : local) {
            if (node.isAlive()) {
                check.restrict(node.versions());
            }
        }
        return check.firstRefusal(remote, local);
    }

    private void restrict(Versions versions) {
        protocol.restrict(versions.protocolMin(), versions.protocolMax());
        delegate.restrict(versions.delegateMin(), versions.delegateMax());
    }

    private boolean isSupported(Versions versions) {
        return protocol.contains(versions.protocolCurrent()) && delegate.contains(versions.delegateCurrent());
    }

    private Optional<String> firstRefusal(List<NodeState> remote, List<Node> local) {
        for (NodeState node : remote) {
            Optional<String> refusal = refusal(node.name(), node.versions());
            if (refusal.isPresent()) {
                return refusal;
            }
        }
        for (Node node : local) {
            Optional<String> refusal = refusal(node.name(), node.versions());
            if (refusal.isPresent()) {
                return refusal;
            }
        }
        return Optional.empty();
    }

    private Optional<String> refusal(String name, Versions versions) {
        if (!protocol.contains(versions.protocolCurrent())) {
            return Optional.of("Node '%s' protocol version (%d) is incompatible: %s"
                    .formatted(name, versions.protocolCurrent(), protocol));
        }
        if (!delegate.contains(versions.delegateCurrent())) {
            return Optional.of("Node '%s' delegate protocol version (%d) is incompatible: %s"
                    .formatted(name, versions.delegateCurrent(), delegate));
        }
        return Optional.empty();
    }

    /** The versions that all nodes support. Empty if the lowest is above the highest. */
    private static final class Range {
        private int lowest;
        private int highest = MAX_VERSION;

        void restrict(int min, int max) {
            lowest = Math.max(lowest, min);
            highest = Math.min(highest, max);
        }

        boolean contains(int version) {
            return version >= lowest && version <= highest;
        }

        @Override
        public String toString() {
            return "[" + lowest + ", " + highest + "]";
        }
    }
}
