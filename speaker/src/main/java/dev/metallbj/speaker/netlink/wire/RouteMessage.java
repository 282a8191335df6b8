package dev.metallbj.speaker.netlink.wire;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.util.Optional;

/** A decoded rtnetlink message from the kernel. */
public sealed interface RouteMessage {
    /**
     * The current state of an interface (RTM_NEWLINK).
     *
     * @param index the interface index, from 1
     * @param name 1 to 15 bytes
     * @param type {@code ARPHRD_*}, 1 for Ethernet
     * @param flags {@code IFF_*}
     * @param mac empty unless the hardware address has six bytes
     * @param operstate RFC 2863 section 3.1.13 as {@code IF_OPER_*}: 0 unknown, 1 not present, 2 down, 3 lower layer
     *     down, 5 dormant, 6 up
     * @param carrier false if the driver reports no carrier; it changes before {@code operstate} does
     * @param carrierChanges the unsigned number of carrier changes
     * @param master the index of the bridge, bond or similar device that it is a port of, or 0 for none
     * @param kind the type of a virtual device, such as {@code veth}; empty for a NIC
     * @param bus the bus of a NIC, such as {@code pci} or {@code virtio}; empty if the kernel does not report one
     */
    record LinkState(
            int index,
            String name,
            int type,
            int flags,
            Optional<MacAddress> mac,
            int operstate,
            boolean carrier,
            int carrierChanges,
            int master,
            String kind,
            String bus)
            implements RouteMessage {
        private static final int ARPHRD_ETHER = 1;
        private static final int NOT_PRESENT = 1;
        private static final int DOWN = 2;
        private static final int LOWER_LAYER_DOWN = 3;

        public boolean isEthernet() {
            return type == ARPHRD_ETHER;
        }

        /**
         * Returns false if the carrier is known to be down. UNKNOWN (OVS internal ports, taps) counts as up, and so
         * does DORMANT, which concerns authentication.
         */
        public boolean hasCarrier() {
            return carrier && operstate != NOT_PRESENT && operstate != DOWN && operstate != LOWER_LAYER_DOWN;
        }
    }

    /** An interface was removed or moved to another network namespace (RTM_DELLINK, except for bridge port events). */
    record LinkRemoved(int index) implements RouteMessage {}

    /**
     * An address of an interface (RTM_NEWADDR).
     *
     * @param index the interface index
     * @param ip the local address, not the peer's
     * @param flags {@code IFA_F_*}
     */
    record AddressState(int index, IpAddress ip, int prefixLength, int flags) implements RouteMessage {
        private static final int IFA_F_SECONDARY = 0x01;
        private static final int IFA_F_DADFAILED = 0x08;
        private static final int IFA_F_DEPRECATED = 0x20;
        private static final int IFA_F_TENTATIVE = 0x40;

        /** Returns whether the address has no subnet, as a /32 or /128. */
        public boolean isHostAddress() {
            return prefixLength >= Byte.SIZE * ip.family().byteLength();
        }

        /** Returns whether the address is deprecated, or was added to a subnet that the interface already had. */
        public boolean isSecondaryOrDeprecated() {
            return (flags & (IFA_F_SECONDARY | IFA_F_DEPRECATED)) != 0;
        }

        /** Returns whether duplicate address detection (RFC 4862 section 5.4) still prevents its use as a source. */
        public boolean isTentative() {
            return (flags & IFA_F_TENTATIVE) != 0;
        }

        /** Returns whether another host has the address (RFC 4862 section 5.4.5), so that the kernel ignores it. */
        public boolean isDuplicate() {
            return (flags & IFA_F_DADFAILED) != 0;
        }
    }

    /** An address was removed from an interface (RTM_DELADDR). */
    record AddressRemoved(int index, IpAddress ip, int prefixLength) implements RouteMessage {}

    /** A neighbor table entry that has a MAC address (RTM_NEWNEIGH). */
    record NeighborEntry(int index, IpAddress ip, MacAddress mac) implements RouteMessage {}

    /**
     * The route that the kernel selected for a destination (RTM_NEWROUTE).
     *
     * @param index the index of the outgoing interface
     * @param gateway empty if packets are sent directly to the destination
     */
    record Route(int index, Optional<IpAddress> gateway) implements RouteMessage {}

    /** The dump for request {@code sequence} is complete (NLMSG_DONE). */
    record EndOfDump(int sequence) implements RouteMessage {}

    /** The data changed during the dump for request {@code sequence}, so it may be incomplete (NLM_F_DUMP_INTR). */
    record DumpInterrupted(int sequence) implements RouteMessage {}

    /**
     * The acknowledgement of request {@code sequence} (NLMSG_ERROR).
     *
     * @param errno 0 on success, otherwise the positive error number
     */
    record Acknowledgement(int sequence, int errno) implements RouteMessage {}
}
