package dev.metallbj.speaker.membership.meta;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.speaker.membership.meta.Holding.Standing;
import dev.metallbj.speaker.membership.meta.Holding.Tenure;
import dev.metallbj.speaker.membership.meta.HoldingReport.Change;
import dev.metallbj.speaker.membership.meta.HoldingReport.Page;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Fuzzes the holding report codec with seeded round trips and mutations; {@code -Dfuzz.inputs=N} sets how many. */
final class HoldingReportFuzzTest {
    private static final int INPUTS = Integer.getInteger("fuzz.inputs", 10_000);
    private static final long SEED = Long.getLong("fuzz.seed", 900);
    private static final int MAX_NODE_NAME_LENGTH = 253;

    private final Random random = new Random(SEED);

    @Test
    void reportsRoundTrip() {
        for (int i = 0; i < INPUTS; i++) {
            HoldingReport report = report();
            assertEquals(Optional.of(report), DirectMessage.decode(report.encode()));
        }
    }

    @Test
    void mutatedReportsNeverThrowAndEncodeAgain() {
        int accepted = 0;
        for (int i = 0; i < INPUTS; i++) {
            Bytes message = Bytes.of(Mutations.apply(report().encode().toArray(), random));
            if (DirectMessage.decode(message).orElse(null) instanceof HoldingReport read) {
                accepted++;
                assertEquals(message.length(), read.encode().length(), message::toString);
                assertEquals(Optional.of(read), DirectMessage.decode(read.encode()), message::toString);
            }
        }
        assertTrue(accepted > INPUTS / 20 && accepted < INPUTS, "accepted mutations: " + accepted);
    }

    private HoldingReport report() {
        Page page = new Page(
                random.nextLong(),
                random.nextLong(),
                random.nextLong(),
                Stream.generate(this::change).limit(random.nextInt(8)).toList());
        return new HoldingReport(
                name(),
                random.nextLong(),
                random.nextLong(),
                random.nextBoolean(),
                random.nextBoolean(),
                random.nextLong(),
                page,
                random.longs(random.nextInt(7)).boxed().toList());
    }

    private Change change() {
        IpAddress ip = random.nextBoolean()
                ? IpAddress.ofV4(random.nextInt())
                : new IpAddress(random.nextLong(), random.nextLong());
        Holding holding = new Holding(
                oneOf(List.of(Standing.values())),
                oneOf(List.of(Tenure.values())),
                random.nextLong(),
                random.nextBoolean() ? Optional.empty() : Optional.of(name()));
        return new Change(ip, random.nextInt(4) == 0 ? Optional.empty() : Optional.of(holding));
    }

    private <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private String name() {
        int length = 1 + random.nextInt(random.nextInt(8) == 0 ? MAX_NODE_NAME_LENGTH : 8);
        return Character.toString('a' + random.nextInt(26)).repeat(length);
    }
}
