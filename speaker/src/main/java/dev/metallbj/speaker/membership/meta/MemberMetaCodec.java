package dev.metallbj.speaker.membership.meta;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.membership.meta.MemberMeta.Interface;
import dev.metallbj.speaker.membership.meta.MemberMeta.Reach;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Encodes {@link MemberMeta} as a fixed header followed by {@code tag, length, value} fields. The table is in
 * docs/development/gossip.md, "Member metadata".
 *
 * <p>The header never changes, so any two versions can read each other's rule set numbers.
 */
public final class MemberMetaCodec {
    /** The memberlist limit for a member's metadata, in bytes. */
    public static final int MAX_LENGTH = 512;

    /** The format version that is written. In a newer format, the known fields are still read. */
    static final int FORMAT = 1;

    private static final byte[] MAGIC = {'m', 'l', 'j'};
    private static final int FORMAT_OFFSET = 3;
    private static final int NEWEST_RULES_OFFSET = 4;
    private static final int RULES_IN_USE_OFFSET = 5;
    private static final int HEADER_LENGTH = 6;

    // The tags 5, 6, 7 and 9 and the flags 16 and 32 are unused. Readers ignore them.
    private static final int TAG_FLAGS = 1;
    private static final int TAG_INTERFACE = 2;
    private static final int TAG_REACH = 3;
    private static final int TAG_SERVICES_FIRST = 4;
    private static final int TAG_ADDRESS = 8;
    private static final int TAG_FAILED = 10;
    private static final int TAG_FAILOVER_TIME = 11;
    private static final int TAG_NEXT_HOPS = 12;
    private static final int TAG_CLAIMED_BY_ROUTER = 13;
    private static final int TAG_BOOTING = 14;

    private static final int FLAG_ANNOUNCED_ALONE = 1;
    private static final int FLAG_TRUNCATED = 2;
    private static final int FLAG_STARTING = 4;
    private static final int FLAG_REPLACED = 8;
    private static final int FLAG_LEAVING = 64;
    private static final int FLAG_BUSY_STARTING = 128;

    private static final int DIGEST_LENGTH = 4;

    private static final int NETWORK_LENGTH = 1 + DIGEST_LENGTH;
    /** Added to the prefix length of an IPv6 network. */
    private static final int IPV6 = 0x80;

    private static final int MAX_FIELD_LENGTH = 255;

    private static final int FIELD_HEADER_LENGTH = 2;
    private static final int FLAGS_FIELD_LENGTH = FIELD_HEADER_LENGTH + 1;
    private static final int MAX_NAME_LENGTH = 15;

    /** The bytes that are kept free for the failover time, the boot flag, failed interfaces and address digests. */
    private static final int OTHER_FIELDS_LENGTH = 52;

    /** The bytes that remain for interfaces. */
    static final int INTERFACES_LENGTH = MAX_LENGTH - HEADER_LENGTH - FLAGS_FIELD_LENGTH - OTHER_FIELDS_LENGTH;

    private MemberMetaCodec() {}

    /** Returns the bytes needed for an interface's name and MAC address. */
    static int nameLength(Interface entry) {
        return FIELD_HEADER_LENGTH + MacAddress.LENGTH + entry.name().getBytes(UTF_8).length;
    }

    /** Returns the bytes needed for an interface with its reach and address. */
    static int fullLength(Interface entry) {
        int address = entry.address().isPresent() ? FIELD_HEADER_LENGTH + addressLength(entry) : 0;
        return nameLength(entry) + FIELD_HEADER_LENGTH + reachLength(entry) + address;
    }

    private static int addressLength(Interface entry) {
        return 1 + entry.address().map(ip -> ip.family().byteLength()).orElse(0);
    }

    private static int reachLength(Interface entry) {
        return entry.reach()
                .map(reach -> 1 + NETWORK_LENGTH * reach.networks().size())
                .orElse(0);
    }

    /**
     * Encodes the metadata in at most {@link #MAX_LENGTH} bytes. Interfaces that do not fit, or whose name is empty or
     * longer than 15 bytes, are omitted, which sets {@code truncated}. Their addresses and reach follow all interfaces,
     * as space permits; see {@link InterfaceSelection}.
     */
    public static Bytes encode(MemberMeta meta) {
        byte[] buffer = new byte[MAX_LENGTH];
        System.arraycopy(MAGIC, 0, buffer, 0, MAGIC.length);
        buffer[FORMAT_OFFSET] = FORMAT;
        buffer[NEWEST_RULES_OFFSET] = (byte) meta.newestRules();
        buffer[RULES_IN_USE_OFFSET] = (byte) meta.rulesInUse();
        // The flags are known only at the end, but are placed first, where truncation cannot remove them.
        int end = HEADER_LENGTH + FLAGS_FIELD_LENGTH;
        end = writeNumber(buffer, end, TAG_FAILOVER_TIME, meta.takeovers().failoverMillis());
        if (meta.takeovers().isBooting()) {
            buffer[end] = TAG_BOOTING;
            end += FIELD_HEADER_LENGTH;
        }
        boolean truncated = meta.truncated();
        List<Interface> listed = new ArrayList<>(meta.interfaces().size());
        for (Interface entry : meta.interfaces()) {
            byte[] name = entry.name().getBytes(UTF_8);
            if (isValidName(name) && end + nameLength(entry) <= MAX_LENGTH) {
                end = writeInterface(buffer, end, name, entry.mac());
                listed.add(entry);
            } else {
                truncated = true;
            }
        }
        end = writeFailed(buffer, end, listed);
        end = writeDigests(buffer, end, TAG_SERVICES_FIRST, meta.servicesFirst());
        end = writeAddresses(buffer, end, listed);
        end = writeReach(buffer, end, listed);
        // Last, so that a mistake in a pool cannot displace an input of the election.
        end = writeDigests(buffer, end, TAG_NEXT_HOPS, meta.gateways().nextHops());
        end = writeDigests(buffer, end, TAG_CLAIMED_BY_ROUTER, meta.gateways().claimed());
        buffer[HEADER_LENGTH] = TAG_FLAGS;
        buffer[HEADER_LENGTH + 1] = 1;
        buffer[HEADER_LENGTH + 2] = (byte) ((meta.announcedAlone() ? FLAG_ANNOUNCED_ALONE : 0)
                | (truncated ? FLAG_TRUNCATED : 0)
                | (meta.starting() ? FLAG_STARTING : 0)
                | (meta.isReplaced() ? FLAG_REPLACED : 0)
                | (meta.takeovers().isLeaving() ? FLAG_LEAVING : 0)
                | (meta.takeovers().isBusyStarting() ? FLAG_BUSY_STARTING : 0));
        return Bytes.of(buffer, 0, end);
    }

    /**
     * Decodes the metadata. Returns empty if it is missing, in a foreign format or too short to hold the rule sets.
     * Never throws, for any input. An unreadable field counts as omitted, which sets {@code truncated}.
     */
    public static Optional<MemberMeta> decode(Bytes bytes) {
        return isOurs(bytes) ? Optional.of(new Decoder(bytes.toArray()).meta()) : Optional.empty();
    }

    /** Returns whether {@link #decode} would succeed. Reads six bytes and does not allocate. */
    public static boolean isOurs(Bytes bytes) {
        return bytes.length() >= HEADER_LENGTH
                && bytes.at(0) == MAGIC[0]
                && bytes.at(1) == MAGIC[1]
                && bytes.at(2) == MAGIC[2]
                && bytes.at(FORMAT_OFFSET) != 0
                && bytes.at(NEWEST_RULES_OFFSET) != 0;
    }

    /** Reads {@link MemberMeta.Takeovers#isBusyStarting} from the result of {@link #encode}, without allocating. */
    public static boolean isBusyStarting(Bytes bytes) {
        return bytes.length() >= HEADER_LENGTH + FLAGS_FIELD_LENGTH
                && bytes.at(HEADER_LENGTH) == TAG_FLAGS
                && (bytes.at(HEADER_LENGTH + FIELD_HEADER_LENGTH) & FLAG_BUSY_STARTING) != 0;
    }

    private static int writeInterface(byte[] target, int at, byte[] name, MacAddress mac) {
        target[at] = TAG_INTERFACE;
        target[at + 1] = (byte) (MacAddress.LENGTH + name.length);
        mac.writeTo(target, at + FIELD_HEADER_LENGTH);
        int nameAt = at + FIELD_HEADER_LENGTH + MacAddress.LENGTH;
        System.arraycopy(name, 0, target, nameAt, name.length);
        return nameAt + name.length;
    }

    private static int writeNumber(byte[] target, int at, int tag, long number) {
        return number == 0
                ? at
                : ByteBuffer.wrap(target)
                        .position(at)
                        .put((byte) tag)
                        .put((byte) Long.BYTES)
                        .putLong(number)
                        .position();
    }

    private static int writeFailed(byte[] target, int from, List<Interface> interfaces) {
        ByteBuffer buffer = ByteBuffer.wrap(target).position(from);
        for (int i = 0; i < interfaces.size(); i++) {
            if (interfaces.get(i).hasFailed() && buffer.remaining() > FIELD_HEADER_LENGTH) {
                buffer.put((byte) TAG_FAILED).put((byte) 1).put((byte) i);
            }
        }
        return buffer.position();
    }

    private static int writeAddresses(byte[] target, int from, List<Interface> interfaces) {
        ByteBuffer buffer = ByteBuffer.wrap(target).position(from);
        for (int i = 0; i < interfaces.size(); i++) {
            Optional<IpAddress> address = interfaces.get(i).address();
            int length = addressLength(interfaces.get(i));
            if (address.isPresent() && buffer.remaining() >= FIELD_HEADER_LENGTH + length) {
                buffer.put((byte) TAG_ADDRESS).put((byte) length).put((byte) i);
                if (address.get().isV4()) {
                    buffer.putInt(address.get().v4Bits());
                } else {
                    buffer.putLong(address.get().high()).putLong(address.get().low());
                }
            }
        }
        return buffer.position();
    }

    // Writes the lowest digests first, so that all speakers omit the same ones.
    private static int writeDigests(byte[] target, int at, int tag, Set<Integer> digests) {
        int maxCount = Math.min(MAX_FIELD_LENGTH, MAX_LENGTH - at - FIELD_HEADER_LENGTH) / DIGEST_LENGTH;
        if (digests.isEmpty() || maxCount <= 0) {
            return at;
        }
        ByteBuffer value = ByteBuffer.wrap(target).position(at + FIELD_HEADER_LENGTH);
        digests.stream().sorted(Integer::compareUnsigned).limit(maxCount).forEach(value::putInt);
        target[at] = (byte) tag;
        target[at + 1] = (byte) (value.position() - at - FIELD_HEADER_LENGTH);
        return value.position();
    }

    // The n-th field describes the n-th interface, so an interface without data gets a field of length 0.
    private static int writeReach(byte[] target, int from, List<Interface> interfaces) {
        int at = from;
        int end = from;
        for (Interface entry : interfaces) {
            int length = reachLength(entry);
            if (length > MAX_FIELD_LENGTH || at + FIELD_HEADER_LENGTH + length > MAX_LENGTH) {
                return end;
            }
            target[at] = TAG_REACH;
            target[at + 1] = (byte) length;
            ByteBuffer value = ByteBuffer.wrap(target).position(at + FIELD_HEADER_LENGTH);
            entry.reach().ifPresent(reach -> writeReach(value, reach));
            at = value.position();
            end = entry.reach().isPresent() ? at : end;
        }
        return end;
    }

    private static void writeReach(ByteBuffer value, Reach reach) {
        int families = 0;
        for (IpFamily family : reach.families()) {
            families |= bit(family);
        }
        value.put((byte) families);
        for (NetworkDigest network : reach.networks()) {
            int mark = network.family() == IpFamily.IPV6 ? IPV6 : 0;
            value.put((byte) (mark | network.prefixLength())).putInt(network.digest());
        }
    }

    private static int bit(IpFamily family) {
        return switch (family) {
            case IPV4 -> 1;
            case IPV6 -> 2;
        };
    }

    private static boolean isValidName(byte[] name) {
        return name.length > 0 && name.length <= MAX_NAME_LENGTH;
    }

    /** Decodes the fields after the header in one pass. */
    private static final class Decoder {
        private final byte[] bytes;
        private final List<Interface> interfaces = new ArrayList<>();
        private final List<Optional<Reach>> reaches = new ArrayList<>();
        private final Set<Integer> servicesFirst = new HashSet<>();
        private final Set<Integer> nextHops = new HashSet<>();
        private final Set<Integer> claimedByRouter = new HashSet<>();
        private boolean announcedAlone;
        private boolean truncated;
        private boolean starting;
        private boolean replaced;
        private boolean isLeaving;
        private boolean isBusyStarting;
        private boolean isBooting;
        private long failoverMillis;
        private final Map<Integer, IpAddress> addresses = new HashMap<>();
        private final Set<Integer> failed = new HashSet<>();

        Decoder(byte[] bytes) {
            this.bytes = bytes;
        }

        MemberMeta meta() {
            int at = HEADER_LENGTH;
            while (at + FIELD_HEADER_LENGTH <= bytes.length && at + FIELD_HEADER_LENGTH + length(at) <= bytes.length) {
                readField(bytes[at], at + FIELD_HEADER_LENGTH, length(at));
                at += FIELD_HEADER_LENGTH + length(at);
            }
            truncated |= at < bytes.length;
            int newest = Byte.toUnsignedInt(bytes[NEWEST_RULES_OFFSET]);
            int inUse = Math.min(Byte.toUnsignedInt(bytes[RULES_IN_USE_OFFSET]), newest);
            for (int i = 0; i < interfaces.size(); i++) {
                Interface entry = interfaces.get(i);
                Optional<Reach> reach = i < reaches.size() ? reaches.get(i) : Optional.empty();
                interfaces.set(
                        i,
                        new Interface(
                                entry.name(),
                                entry.mac(),
                                reach,
                                Optional.ofNullable(addresses.get(i)),
                                failed.contains(i)));
            }
            return new MemberMeta(
                    newest,
                    inUse,
                    announcedAlone,
                    interfaces,
                    truncated,
                    starting,
                    servicesFirst,
                    replaced,
                    new MemberMeta.Takeovers(isLeaving, failoverMillis, isBusyStarting, isBooting),
                    new MemberMeta.GatewayDigests(nextHops, claimedByRouter));
        }

        private int length(int at) {
            return Byte.toUnsignedInt(bytes[at + 1]);
        }

        /** Unknown tags belong to a newer format and are ignored. */
        private void readField(byte tag, int at, int length) {
            if (tag == TAG_FLAGS && length > 0) {
                announcedAlone |= (bytes[at] & FLAG_ANNOUNCED_ALONE) != 0;
                truncated |= (bytes[at] & FLAG_TRUNCATED) != 0;
                starting |= (bytes[at] & FLAG_STARTING) != 0;
                replaced |= (bytes[at] & FLAG_REPLACED) != 0;
                isLeaving |= (bytes[at] & FLAG_LEAVING) != 0;
                isBusyStarting |= (bytes[at] & FLAG_BUSY_STARTING) != 0;
            } else if (tag == TAG_BOOTING) {
                isBooting = true;
            } else if (tag == TAG_FAILOVER_TIME && length >= Long.BYTES) {
                failoverMillis = ByteBuffer.wrap(bytes).getLong(at);
            } else if (tag == TAG_FAILED && length > 0) {
                failed.add(Byte.toUnsignedInt(bytes[at]));
            } else if (tag == TAG_ADDRESS) {
                readAddress(at, length);
            } else if (tag == TAG_REACH) {
                reaches.add(length == 0 ? Optional.empty() : Optional.of(readReach(at, length)));
            } else if (tag == TAG_SERVICES_FIRST) {
                readDigests(at, length, servicesFirst);
            } else if (tag == TAG_NEXT_HOPS) {
                readDigests(at, length, nextHops);
            } else if (tag == TAG_CLAIMED_BY_ROUTER) {
                readDigests(at, length, claimedByRouter);
            } else if (tag == TAG_INTERFACE) {
                readInterface(at, length).ifPresentOrElse(interfaces::add, () -> truncated = true);
            }
        }

        private void readDigests(int at, int length, Set<Integer> digests) {
            for (int i = at; i + DIGEST_LENGTH <= at + length; i += DIGEST_LENGTH) {
                digests.add(ByteBuffer.wrap(bytes).getInt(i));
            }
        }

        private void readAddress(int at, int length) {
            ByteBuffer value = ByteBuffer.wrap(bytes);
            if (length == 1 + IpFamily.IPV4.byteLength()) {
                addresses.put(Byte.toUnsignedInt(bytes[at]), IpAddress.ofV4(value.getInt(at + 1)));
            } else if (length == 1 + IpFamily.IPV6.byteLength()) {
                addresses.put(
                        Byte.toUnsignedInt(bytes[at]),
                        new IpAddress(value.getLong(at + 1), value.getLong(at + 1 + Long.BYTES)));
            }
        }

        private Reach readReach(int at, int length) {
            Set<IpFamily> families = EnumSet.noneOf(IpFamily.class);
            for (IpFamily family : IpFamily.values()) {
                if ((bytes[at] & bit(family)) != 0) {
                    families.add(family);
                }
            }
            List<NetworkDigest> networks = new ArrayList<>();
            for (int i = at + 1; i + NETWORK_LENGTH <= at + length; i += NETWORK_LENGTH) {
                IpFamily family = (bytes[i] & IPV6) != 0 ? IpFamily.IPV6 : IpFamily.IPV4;
                int prefixLength = bytes[i] & IPV6 - 1;
                if (prefixLength <= 8 * family.byteLength()) {
                    networks.add(new NetworkDigest(
                            family, prefixLength, ByteBuffer.wrap(bytes).getInt(i + 1)));
                }
            }
            return new Reach(families, networks);
        }

        private Optional<Interface> readInterface(int at, int length) {
            int end = at + length;
            byte[] name = Arrays.copyOfRange(bytes, Math.min(at + MacAddress.LENGTH, end), end);
            String text = new String(name, UTF_8);
            // Java replaces invalid UTF-8, so only a valid name encodes back to the same bytes.
            return isValidName(name) && Arrays.equals(name, text.getBytes(UTF_8))
                    ? Optional.of(new Interface(text, MacAddress.ofBytes(bytes, at)))
                    : Optional.empty();
        }
    }
}
