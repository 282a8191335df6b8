package dev.metallbj.speaker.memberlist.meta;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import dev.metallbj.speaker.memberlist.meta.MemberMeta.Absence;
import dev.metallbj.speaker.memberlist.meta.MemberMeta.Homes;
import dev.metallbj.speaker.memberlist.meta.MemberMeta.Interface;
import dev.metallbj.speaker.memberlist.meta.MemberMeta.Reach;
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
    private static final int FORMAT_AT = 3;
    private static final int NEWEST_AT = 4;
    private static final int IN_USE_AT = 5;
    private static final int HEAD = 6;

    private static final int FLAGS = 1;
    private static final int INTERFACE = 2;
    private static final int REACH = 3;
    private static final int SERVICES_FIRST = 4;
    private static final int HOMES = 5;
    private static final int STANDS_IN = 6;
    private static final int CONTEST_REVISION = 7;
    private static final int ADDRESS = 8;

    private static final int ANNOUNCED_ALONE = 1;
    private static final int TRUNCATED = 2;
    private static final int STARTING = 4;
    private static final int REPLACED = 8;
    private static final int OPEN = 16;
    private static final int HOLDS_IPS = 32;

    private static final int HOMES_LENGTH = 2 * Long.BYTES;
    private static final int DIGEST = 4;

    /** A digest, and the time in units of {@link #AGE_SECONDS}. */
    private static final int STOOD_IN = DIGEST + 1;

    private static final int AGE_SECONDS = 2;
    private static final int NETWORK = 1 + DIGEST;
    /** Added to the prefix length of an IPv6 network. */
    private static final int IPV6 = 0x80;

    private static final int MAX_FIELD = 255;

    private static final int FIELD_HEAD = 2;
    private static final int FLAGS_FIELD = FIELD_HEAD + 1;
    private static final int MAX_NAME = 15;

    private MemberMetaCodec() {}

    /**
     * Encodes the metadata in at most {@link #MAX_LENGTH} bytes. Interfaces that do not fit, or whose name is empty or
     * longer than 15 bytes, are omitted, which sets {@code truncated}. Their reach follows all interfaces, as space
     * permits.
     */
    public static Bytes encode(MemberMeta meta) {
        byte[] buffer = new byte[MAX_LENGTH];
        System.arraycopy(MAGIC, 0, buffer, 0, MAGIC.length);
        buffer[FORMAT_AT] = FORMAT;
        buffer[NEWEST_AT] = (byte) meta.newestRules();
        buffer[IN_USE_AT] = (byte) meta.rulesInUse();
        // The flags are known only at the end, but are placed first, where truncation cannot remove them.
        int end = writeHomes(buffer, HEAD + FLAGS_FIELD, meta.homes());
        end = writeStandsIn(buffer, end, meta.absence().standsInFor());
        end = writeContestRevision(buffer, end, meta.takeovers().contestRevision());
        boolean truncated = meta.truncated();
        List<Interface> listed = new ArrayList<>(meta.interfaces().size());
        for (Interface one : meta.interfaces()) {
            byte[] name = one.name().getBytes(UTF_8);
            if (isLegal(name) && end + FIELD_HEAD + MacAddress.LENGTH + name.length <= MAX_LENGTH) {
                end = writeInterface(buffer, end, name, one.mac());
                listed.add(one);
            } else {
                truncated = true;
            }
        }
        end = writeServicesFirst(buffer, end, meta.servicesFirst());
        end = writeReach(buffer, end, listed);
        end = writeAddresses(buffer, end, listed);
        buffer[HEAD] = FLAGS;
        buffer[HEAD + 1] = 1;
        buffer[HEAD + 2] = (byte) ((meta.announcedAlone() ? ANNOUNCED_ALONE : 0)
                | (truncated ? TRUNCATED : 0)
                | (meta.starting() ? STARTING : 0)
                | (meta.absence().isReplaced() ? REPLACED : 0)
                | (meta.homes().isOpen() ? OPEN : 0)
                | (meta.takeovers().holdsIps() ? HOLDS_IPS : 0));
        return Bytes.of(buffer, 0, end);
    }

    /**
     * Decodes the metadata. Returns empty if it is missing, in a foreign format or too short to hold the rule sets.
     * Never throws, for any input. An unreadable field counts as omitted, which sets {@code truncated}.
     */
    public static Optional<MemberMeta> decode(Bytes bytes) {
        return isOurs(bytes) ? Optional.of(new Reading(bytes.toArray()).meta()) : Optional.empty();
    }

    /** Returns whether {@link #decode} would succeed. Reads six bytes and does not allocate. */
    public static boolean isOurs(Bytes bytes) {
        return bytes.length() >= HEAD
                && bytes.at(0) == MAGIC[0]
                && bytes.at(1) == MAGIC[1]
                && bytes.at(2) == MAGIC[2]
                && bytes.at(FORMAT_AT) != 0
                && bytes.at(NEWEST_AT) != 0;
    }

    private static int writeInterface(byte[] target, int at, byte[] name, MacAddress mac) {
        target[at] = INTERFACE;
        target[at + 1] = (byte) (MacAddress.LENGTH + name.length);
        mac.writeTo(target, at + FIELD_HEAD);
        int nameAt = at + FIELD_HEAD + MacAddress.LENGTH;
        System.arraycopy(name, 0, target, nameAt, name.length);
        return nameAt + name.length;
    }

    private static int writeHomes(byte[] target, int at, Homes homes) {
        if (homes.since() == 0 && homes.seen() == 0) {
            return at;
        }
        target[at] = HOMES;
        target[at + 1] = HOMES_LENGTH;
        ByteBuffer.wrap(target).position(at + FIELD_HEAD).putLong(homes.since()).putLong(homes.seen());
        return at + FIELD_HEAD + HOMES_LENGTH;
    }

    private static int writeContestRevision(byte[] target, int at, long revision) {
        return revision == 0
                ? at
                : ByteBuffer.wrap(target)
                        .position(at)
                        .put((byte) CONTEST_REVISION)
                        .put((byte) Long.BYTES)
                        .putLong(revision)
                        .position();
    }

    private static int writeAddresses(byte[] target, int from, List<Interface> interfaces) {
        ByteBuffer buffer = ByteBuffer.wrap(target).position(from);
        for (int i = 0; i < interfaces.size(); i++) {
            Optional<IpAddress> address = interfaces.get(i).address();
            int length = 1 + address.map(ip -> ip.family().byteLength()).orElse(0);
            if (address.isPresent() && buffer.remaining() >= FIELD_HEAD + length) {
                buffer.put((byte) ADDRESS).put((byte) length).put((byte) i);
                if (address.get().isV4()) {
                    buffer.putInt(address.get().v4Bits());
                } else {
                    buffer.putLong(address.get().high()).putLong(address.get().low());
                }
            }
        }
        return buffer.position();
    }

    private static int writeStandsIn(byte[] target, int at, Map<Integer, Integer> nodes) {
        if (nodes.isEmpty()) {
            return at;
        }
        ByteBuffer value = ByteBuffer.wrap(target).position(at + FIELD_HEAD);
        nodes.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .limit(Absence.MOST)
                .forEach(one -> {
                    int age = Math.clamp(one.getValue() / AGE_SECONDS, 0, 0xff);
                    value.putInt(one.getKey()).put((byte) age);
                });
        target[at] = STANDS_IN;
        target[at + 1] = (byte) (value.position() - at - FIELD_HEAD);
        return value.position();
    }

    // Writes the lowest digests first, so that all speakers omit the same ones.
    private static int writeServicesFirst(byte[] target, int at, Set<Integer> digests) {
        int most = Math.min(MAX_FIELD, MAX_LENGTH - at - FIELD_HEAD) / DIGEST;
        if (digests.isEmpty() || most <= 0) {
            return at;
        }
        ByteBuffer value = ByteBuffer.wrap(target).position(at + FIELD_HEAD);
        digests.stream().sorted(Integer::compareUnsigned).limit(most).forEach(value::putInt);
        target[at] = SERVICES_FIRST;
        target[at + 1] = (byte) (value.position() - at - FIELD_HEAD);
        return value.position();
    }

    // The n-th field describes the n-th interface, so an interface without data gets a field of length 0.
    private static int writeReach(byte[] target, int from, List<Interface> interfaces) {
        int at = from;
        int end = from;
        for (Interface one : interfaces) {
            int length = one.reach()
                    .map(reach -> 1 + NETWORK * reach.networks().size())
                    .orElse(0);
            if (length > MAX_FIELD || at + FIELD_HEAD + length > MAX_LENGTH) {
                return end;
            }
            target[at] = REACH;
            target[at + 1] = (byte) length;
            ByteBuffer value = ByteBuffer.wrap(target).position(at + FIELD_HEAD);
            one.reach().ifPresent(reach -> writeReach(value, reach));
            at = value.position();
            end = one.reach().isPresent() ? at : end;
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

    private static boolean isLegal(byte[] name) {
        return name.length > 0 && name.length <= MAX_NAME;
    }

    /** One pass over the fields after the head. */
    private static final class Reading {
        private final byte[] bytes;
        private final List<Interface> interfaces = new ArrayList<>();
        private final List<Optional<Reach>> reaches = new ArrayList<>();
        private final Set<Integer> servicesFirst = new HashSet<>();
        private boolean announcedAlone;
        private boolean truncated;
        private boolean starting;
        private boolean replaced;
        private boolean open;
        private boolean holdsIps;
        private long contestRevision;
        private final Map<Integer, IpAddress> addresses = new HashMap<>();
        private long homesSince;
        private long homesSeen;
        private final Map<Integer, Integer> standsInFor = new HashMap<>();

        Reading(byte[] bytes) {
            this.bytes = bytes;
        }

        MemberMeta meta() {
            int at = HEAD;
            while (at + FIELD_HEAD <= bytes.length && at + FIELD_HEAD + length(at) <= bytes.length) {
                field(bytes[at], at + FIELD_HEAD, length(at));
                at += FIELD_HEAD + length(at);
            }
            truncated |= at < bytes.length;
            int newest = Byte.toUnsignedInt(bytes[NEWEST_AT]);
            int inUse = Math.min(Byte.toUnsignedInt(bytes[IN_USE_AT]), newest);
            for (int i = 0; i < interfaces.size(); i++) {
                Interface one = interfaces.get(i);
                Optional<Reach> reach = i < reaches.size() ? reaches.get(i) : Optional.empty();
                interfaces.set(i, new Interface(one.name(), one.mac(), reach, Optional.ofNullable(addresses.get(i))));
            }
            return new MemberMeta(
                    newest,
                    inUse,
                    announcedAlone,
                    interfaces,
                    truncated,
                    starting,
                    servicesFirst,
                    new Homes(homesSince, open, homesSeen),
                    new Absence(replaced, standsInFor),
                    new MemberMeta.Takeovers(holdsIps, contestRevision));
        }

        private int length(int at) {
            return Byte.toUnsignedInt(bytes[at + 1]);
        }

        /** Unknown tags belong to a newer format and are ignored. */
        private void field(byte tag, int at, int length) {
            if (tag == FLAGS && length > 0) {
                announcedAlone |= (bytes[at] & ANNOUNCED_ALONE) != 0;
                truncated |= (bytes[at] & TRUNCATED) != 0;
                starting |= (bytes[at] & STARTING) != 0;
                replaced |= (bytes[at] & REPLACED) != 0;
                open |= (bytes[at] & OPEN) != 0;
                holdsIps |= (bytes[at] & HOLDS_IPS) != 0;
            } else if (tag == CONTEST_REVISION && length >= Long.BYTES) {
                contestRevision = ByteBuffer.wrap(bytes).getLong(at);
            } else if (tag == ADDRESS) {
                readAddress(at, length);
            } else if (tag == REACH) {
                reaches.add(length == 0 ? Optional.empty() : Optional.of(readReach(at, length)));
            } else if (tag == SERVICES_FIRST) {
                for (int i = at; i + DIGEST <= at + length; i += DIGEST) {
                    servicesFirst.add(ByteBuffer.wrap(bytes).getInt(i));
                }
            } else if (tag == HOMES && length >= HOMES_LENGTH) {
                ByteBuffer value = ByteBuffer.wrap(bytes).position(at);
                homesSince = value.getLong();
                homesSeen = value.getLong();
            } else if (tag == STANDS_IN) {
                for (int i = at; i + STOOD_IN <= at + length && standsInFor.size() < Absence.MOST; i += STOOD_IN) {
                    int age = Byte.toUnsignedInt(bytes[i + DIGEST]) * AGE_SECONDS;
                    standsInFor.put(ByteBuffer.wrap(bytes).getInt(i), age);
                }
            } else if (tag == INTERFACE) {
                readInterface(at, length).ifPresentOrElse(interfaces::add, () -> truncated = true);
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
            for (int i = at + 1; i + NETWORK <= at + length; i += NETWORK) {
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
            return isLegal(name) && Arrays.equals(name, text.getBytes(UTF_8))
                    ? Optional.of(new Interface(text, MacAddress.ofBytes(bytes, at)))
                    : Optional.empty();
        }
    }
}
