package dev.metallbj.memberlist.wire;

/**
 * The six version bytes (Vsn) that a node advertises, each from 0 to 255.
 *
 * @param protocolMin the lowest memberlist protocol version that the node supports
 * @param protocolMax the highest one; from 5, peers add a checksum to their gossip for this node
 * @param protocolCurrent the version in use
 * @param delegateMin the application's lowest version: 0 if it has none, 2 for Serf
 * @param delegateMax the application's highest version
 * @param delegateCurrent the application's version in use
 */
public record Versions(
        int protocolMin, int protocolMax, int protocolCurrent, int delegateMin, int delegateMax, int delegateCurrent) {
    /** No versions were sent. Treated as all zeros. */
    public static final Versions NONE = new Versions(0, 0, 0, 0, 0, 0);

    /** What hashicorp/memberlist advertises for an application without versions of its own. */
    public static final Versions MEMBERLIST = new Versions(1, 5, 2, 0, 0, 0);

    static final int LENGTH = 6;

    /** Parses the versions. As in hashicorp/memberlist, bytes after the sixth are ignored. */
    static Versions of(Bytes bytes) throws MalformedMessageException {
        if (bytes.isEmpty()) {
            return NONE;
        }
        if (bytes.length() < LENGTH) {
            throw new MalformedMessageException(DropReason.BAD_VERSIONS);
        }
        return new Versions(
                bytes.at(0) & 0xff,
                bytes.at(1) & 0xff,
                bytes.at(2) & 0xff,
                bytes.at(3) & 0xff,
                bytes.at(4) & 0xff,
                bytes.at(5) & 0xff);
    }

    byte[] toBytes() {
        return new byte[] {
            (byte) protocolMin,
            (byte) protocolMax,
            (byte) protocolCurrent,
            (byte) delegateMin,
            (byte) delegateMax,
            (byte) delegateCurrent
        };
    }
}
