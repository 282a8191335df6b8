package dev.metallbj.speaker.membership.meta;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.membership.meta.MemberMeta.Interface;
import dev.metallbj.speaker.membership.meta.MemberMeta.Reach;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Fuzzes the metadata codec with seeded round trips and mutations; {@code -Dfuzz.inputs=N} sets how many. */
final class MemberMetaFuzzTest {
    private static final int INPUTS = Integer.getInteger("fuzz.inputs", 50_000);
    private static final long SEED = Long.getLong("fuzz.seed", 512);

    private final Random random = new Random(SEED);

    @Test
    void metadataRoundTripsOrIsMarkedTruncated() {
        int complete = 0;
        for (int i = 0; i < INPUTS; i++) {
            MemberMeta meta = meta();
            Bytes bytes = MemberMetaCodec.encode(meta);
            assertTrue(bytes.length() <= MemberMetaCodec.MAX_LENGTH);
            MemberMeta back = MemberMetaCodec.decode(bytes).orElseThrow();
            if (meta.truncated() || !back.truncated()) {
                complete++;
            }
            if (!back.truncated()) {
                assertEquals(withoutReach(meta), withoutReach(back));
            }
            for (Interface one : back.interfaces()) {
                assertTrue(meta.interfaces().stream()
                        .anyMatch(sent -> sent.mac().equals(one.mac())
                                && sent.name().equals(one.name())
                                && (one.reach().isEmpty() || one.reach().equals(sent.reach()))
                                && (!one.hasFailed() || sent.hasFailed())
                                && (one.address().isEmpty() || one.address().equals(sent.address()))));
            }
            assertTrue(meta.servicesFirst().containsAll(back.servicesFirst()));
            assertEquals(meta.takeovers().isBusyStarting(), MemberMetaCodec.isBusyStarting(bytes));
            assertEquals(meta.newestRules(), back.newestRules());
            assertEquals(meta.rulesInUse(), back.rulesInUse());
            assertEquals(meta.announcedAlone(), back.announcedAlone());
            assertTrue(withoutReach(meta)
                    .interfaces()
                    .containsAll(withoutReach(back).interfaces()));
        }
        assertTrue(complete > INPUTS / 4 && complete < INPUTS, "too few or only small ones: " + complete);
    }

    @Test
    void mutatedMetadataNeverThrowsAndEncodesAgain() {
        int ours = 0;
        for (int i = 0; i < INPUTS; i++) {
            Bytes bytes =
                    Bytes.of(Mutations.apply(MemberMetaCodec.encode(meta()).toArray(), random));
            Optional<MemberMeta> read = MemberMetaCodec.decode(bytes);
            assertEquals(MemberMetaCodec.isOurs(bytes), read.isPresent());
            if (read.isPresent()) {
                ours++;
                // Any decoded metadata can be encoded again.
                MemberMeta again = MemberMetaCodec.decode(MemberMetaCodec.encode(read.get()))
                        .orElseThrow();
                assertEquals(withoutReach(read.get()), withoutReach(again));
            }
        }
        assertTrue(ours > INPUTS / 4, "too few mutations are valid: " + ours);
        assertTrue(ours < INPUTS, "mutations have no effect");
    }

    /** Removes the fields that are silently omitted when there is no room. */
    private static MemberMeta withoutReach(MemberMeta meta) {
        return new MemberMeta(
                meta.newestRules(),
                meta.rulesInUse(),
                meta.announcedAlone(),
                meta.interfaces().stream()
                        .map(one -> new Interface(one.name(), one.mac()))
                        .toList(),
                meta.truncated(),
                meta.starting(),
                Set.of(),
                meta.isReplaced(),
                meta.takeovers(),
                MemberMeta.GatewayDigests.NONE);
    }

    private MemberMeta meta() {
        List<Interface> interfaces = new ArrayList<>();
        for (int i = random.nextInt(random.nextBoolean() ? 4 : 40); i > 0; i--) {
            MacAddress mac = new MacAddress(random.nextLong() >>> 16);
            interfaces.add(new Interface(
                    name(),
                    mac,
                    random.nextBoolean() ? Optional.empty() : Optional.of(reach()),
                    address(),
                    random.nextInt(4) == 0));
        }
        int newest = 1 + random.nextInt(255);
        Set<Integer> servicesFirst = new HashSet<>();
        for (int i = random.nextInt(8) - 5; i > 0; i--) {
            servicesFirst.add(random.nextInt());
        }
        return new MemberMeta(
                newest,
                random.nextInt(newest + 1),
                random.nextBoolean(),
                interfaces,
                random.nextInt(4) == 0,
                random.nextBoolean(),
                servicesFirst,
                random.nextBoolean(),
                new MemberMeta.Takeovers(
                        random.nextBoolean(),
                        random.nextBoolean() ? 0 : random.nextLong(),
                        random.nextBoolean(),
                        random.nextBoolean()),
                MemberMeta.GatewayDigests.NONE);
    }

    private Optional<IpAddress> address() {
        return switch (random.nextInt(3)) {
            case 0 -> Optional.of(IpAddress.ofV4(random.nextInt()));
            case 1 -> Optional.of(new IpAddress(0x2001_0db8_0000_0000L, random.nextLong()));
            default -> Optional.empty();
        };
    }

    private Reach reach() {
        List<NetworkDigest> networks = new ArrayList<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            IpFamily family = random.nextBoolean() ? IpFamily.IPV4 : IpFamily.IPV6;
            networks.add(new NetworkDigest(family, random.nextInt(8 * family.byteLength()), random.nextInt()));
        }
        return new Reach(random.nextBoolean() ? Set.of(IpFamily.IPV4) : Set.of(IpFamily.values()), networks);
    }

    private String name() {
        StringBuilder name = new StringBuilder();
        for (int i = 1 + random.nextInt(15); i > 0; i--) {
            name.append(random.nextInt(40) == 0 ? 'é' : (char) ('a' + random.nextInt(26)));
        }
        return name.toString();
    }
}
