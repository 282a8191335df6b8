package dev.metallbj.speaker.layer2.standin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.probe.FrameBudget;
import dev.metallbj.speaker.membership.Gossip;
import dev.metallbj.speaker.membership.GossipHealth;
import dev.metallbj.speaker.netlink.Link;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpoofCheckerTest {
    private static final IpAddress IP = IpAddress.parse("192.0.2.10");
    private static final MacAddress OWN = MacAddress.parse("02:00:00:00:00:01");
    private static final MacAddress LEAVING = MacAddress.parse("02:00:00:00:00:02");
    private static final MacAddress THIRD = MacAddress.parse("02:00:00:00:00:03");

    private long time;

    /** Before this time, the witnesses respond to nothing. */
    private long witnessesLateUntil;

    private final SpoofChecker.Witnesses polled = new SpoofChecker.Witnesses() {
        private long respondedAt = Long.MIN_VALUE;

        @Override
        public void poll(String interfaceName) {
            respondedAt = time < witnessesLateUntil ? respondedAt : time;
        }

        @Override
        public long respondedAt() {
            return respondedAt;
        }
    };

    @ParameterizedTest
    @CsvSource({"false, 0, 300", "false, 200, 2100", "false, 60000, 2100", "true, 0, 600", "true, 60000, 10200"})
    void anUrgentCheckLastsLongerWhileGossipIsLate(boolean hasPassed, long stalledMillis, long closedAtMillis) {
        long stalledUntil = Duration.ofMillis(stalledMillis).toNanos();
        SpoofChecker checker = new SpoofChecker(
                new GossipHealth() {
                    @Override
                    public long stalledNanos() {
                        return Math.min(time, stalledUntil);
                    }
                },
                polled);
        checker.follow(
                List.of(new Link(1, "eth0", OWN, 3, true, false, true, Optional.empty(), Set.of())), Set.of(THIRD));
        if (hasPassed) {
            checker.acknowledged("eth0");
        }
        checker.startCheck("eth0", IP, LEAVING, List.of(THIRD), true, 0);

        assertEquals(closedAtMillis, millisUntilClosed(checker));
    }

    @ParameterizedTest
    @CsvSource({"0, 600", "500, 1200", "2500, 3000", "60000, 10200"})
    void anInterfaceThatHasPassedClosesOnlyAfterAWitnessHasRespondedPromptly(long lateMillis, long closedAtMillis) {
        witnessesLateUntil = Duration.ofMillis(lateMillis).toNanos();
        SpoofChecker checker = new SpoofChecker(Gossip.OFF, polled);
        checker.follow(
                List.of(new Link(1, "eth0", OWN, 3, true, false, true, Optional.empty(), Set.of())), Set.of(THIRD));
        checker.acknowledged("eth0");
        checker.startCheck("eth0", IP, LEAVING, List.of(THIRD), true, 0);

        assertEquals(closedAtMillis, millisUntilClosed(checker));
    }

    private long millisUntilClosed(SpoofChecker checker) {
        while (checker.resultOf("eth0") != SpoofChecker.Result.CLOSED) {
            time = checker.nextDue();
            checker.conclude(time);
            checker.collect(new FrameBudget(), time, _ -> {});
        }
        return Duration.ofNanos(time).toMillis();
    }

    @Test
    void aPostponedCheckIsDueSoonAfterAnIpGetsAnOwner() {
        SpoofChecker checker = new SpoofChecker(Gossip.OFF, polled);
        List<Link> links = List.of(new Link(1, "eth0", OWN, 3, true, false, true, Optional.empty(), Set.of()));
        checker.follow(links, Set.of());
        for (int i = 0; i < 10; i++) {
            checker.postpone("eth0", 0);
        }
        long soon = Duration.ofMillis(100).toNanos();
        assertEquals(List.of(), checker.due(soon));

        checker.moved(IP, 0);

        assertEquals(List.of("eth0"), checker.due(soon));
    }

    @Test
    void urgentCheckDoesNotWaitForAPeriodicCheckWhoseWitnessLeaves() {
        SpoofChecker checker = new SpoofChecker(Gossip.OFF, polled);
        checker.follow(
                List.of(new Link(1, "eth0", OWN, 3, true, false, true, Optional.empty(), Set.of())),
                Set.of(LEAVING, THIRD));
        checker.startCheck("eth0", IP, LEAVING, List.of(LEAVING), false, 0);

        checker.startCheck("eth0", IP, LEAVING, List.of(LEAVING, THIRD), true, 1);

        Set<MacAddress> witnesses = new HashSet<>();
        FrameBudget budget = new FrameBudget();
        for (long now = 1; now <= 1 + Duration.ofMillis(300).toNanos(); now = checker.nextDue()) {
            checker.conclude(now);
            checker.collect(budget, now, frame -> witnesses.add(frame.witness()));
        }
        assertEquals(Set.of(LEAVING, THIRD), witnesses);
        assertEquals(SpoofChecker.Result.CLOSED, checker.resultOf("eth0"));
    }
}
