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

    @ParameterizedTest
    @CsvSource({"0, 300", "200, 2100", "60000, 2100"})
    void anUrgentCheckLastsLongerWhileGossipIsLate(long stalledMillis, long closedAtMillis) {
        long stalledUntil = Duration.ofMillis(stalledMillis).toNanos();
        SpoofChecker checker = new SpoofChecker(new GossipHealth() {
            @Override
            public long stalledNanos() {
                return Math.min(time, stalledUntil);
            }
        });
        checker.follow(
                List.of(new Link(1, "eth0", OWN, 3, true, false, true, Optional.empty(), Set.of())), Set.of(THIRD));
        checker.startCheck("eth0", IP, LEAVING, List.of(THIRD), true, 0);

        while (checker.resultOf("eth0") != SpoofChecker.Result.CLOSED) {
            time = checker.nextDue();
            checker.conclude(time);
            checker.collect(new FrameBudget(), time, _ -> {});
        }

        assertEquals(closedAtMillis, Duration.ofNanos(time).toMillis());
    }

    @Test
    void aPostponedCheckIsDueSoonAfterAnIpGetsAnOwner() {
        SpoofChecker checker = new SpoofChecker(Gossip.OFF);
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
        SpoofChecker checker = new SpoofChecker(Gossip.OFF);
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
