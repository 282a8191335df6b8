package dev.metallbj.runtime.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.crd.ConfigurationState;
import dev.metallbj.crd.ConfigurationState.Condition;
import dev.metallbj.crd.ConfigurationState.ConditionStatus;
import dev.metallbj.crd.ParsedConfig;
import dev.metallbj.runtime.report.NodeReport.Link;
import dev.metallbj.runtime.report.NodeReport.Problem;
import dev.metallbj.runtime.report.NodeReport.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NodeReportTest {
    private static final Link UP = new Link("eth0", "02:00:00:00:00:01", true);
    private static final Link ODD = new Link("a,b", "02:00:00:00:00:02", false);

    private static Problem problem(String kind, String subject) {
        return new Problem(Severity.WARNING, kind, subject, "is wrong: \"quite\"", "do this; or that");
    }

    private static ConfigurationState.Status written(NodeReport report) {
        DesiredConfigurationStatus verdict = DesiredConfigurationStatus.of(
                        "configReconcilerValid", new ParsedConfig.Valid(Config.EMPTY, List.of()))
                .with(report.statements());
        return new ConfigurationState.Status(
                verdict.result(), verdict.summary(), verdict.conditions(null, Instant.EPOCH));
    }

    @Test
    void aReportRoundTrips() {
        NodeReport report = new NodeReport(
                "0.1.0", List.of(UP, ODD), List.of(problem("A", "2001:db8::1"), problem("A", "b"), problem("B", "a")));
        assertEquals(report, NodeReport.of(written(report)));
        assertEquals(NodeReport.NONE, NodeReport.of(written(NodeReport.NONE)));
        assertEquals(NodeReport.NONE, NodeReport.of(null));
    }

    @Test
    void theOrderOfProblemsDoesNotMatter() {
        List<Problem> found = new ArrayList<>(List.of(problem("A", "b"), problem("B", "a"), problem("A", "c")));
        List<DesiredCondition> before = new NodeReport("", List.of(), found).statements();
        Collections.reverse(found);
        assertEquals(before, new NodeReport("", List.of(), found).statements());
    }

    @Test
    void userInputCannotAddLines() {
        Problem odd = new Problem(Severity.ERROR, "A", "x", "one\nb: two\n  three", "\u001b[31m");
        assertEquals(
                List.of(new Problem(Severity.ERROR, "A", "x", "one\\u000ab: two\\u000a  three", "\\u001b[31m")),
                NodeReport.of(written(new NodeReport("", List.of(), List.of(odd))))
                        .problems());
    }

    @Test
    void electionInputsRoundTrip() {
        ElectionReport election = new ElectionReport(
                3,
                true,
                7946,
                false,
                true,
                List.of(
                        new ElectionReport.UsableInterface(
                                "eth0",
                                Set.of(IpFamily.IPV4, IpFamily.IPV6),
                                List.of(
                                        NetworkDigest.containing(IpAddress.parse("192.0.2.1"), 24),
                                        NetworkDigest.containing(IpAddress.parse("2001:db8::1"), 64))),
                        new ElectionReport.UsableInterface("eth1", Set.of(), List.of())),
                Map.of("n2", Instant.parse("2026-01-01T10:00:00Z"), "n3", Instant.parse("2026-01-01T10:00:05Z")),
                Set.of("n2", "n4"),
                Optional.of(Instant.parse("2026-01-01T10:00:09Z")),
                Optional.of(Duration.ofMillis(2_500)));
        NodeReport report =
                new NodeReport("1.0.0", List.of(), List.of(), Optional.of(election), InterfaceSubnets.NONE, Set.of());
        assertEquals(report, NodeReport.of(written(report)));
    }

    @Test
    void readsTheElectionSettingsOfStoredFormatSix() {
        String stored = "ruleSet=4 ignoreExcludeLB=false gossipPort=7946 starting=false complete=true"
                + "\neth0 families=IPV4 networks=";
        ElectionReport expected = new ElectionReport(
                4,
                false,
                7946,
                false,
                true,
                List.of(new ElectionReport.UsableInterface("eth0", Set.of(IpFamily.IPV4), List.of())),
                Map.of(),
                Set.of(),
                Optional.empty(),
                Optional.empty());
        assertEquals(Optional.of(expected), ElectionReport.parse(Map.of("electionSettings", stored)));
    }

    /** Earlier controllers match only the beginning of the first line, and then search for the interfaces. */
    @Test
    void storedFormatSevenOnlyAppendsToTheFirstLine() {
        ElectionReport report = new ElectionReport(
                5,
                false,
                7946,
                false,
                true,
                List.of(new ElectionReport.UsableInterface("eth0", Set.of(IpFamily.IPV4), List.of())),
                Map.of(),
                Set.of("n2"),
                Optional.empty(),
                Optional.of(Duration.ofSeconds(2)));
        assertEquals(
                "ruleSet=5 ignoreExcludeLB=false gossipPort=7946 starting=false complete=true"
                        + " standInFor=n2 failoverMillis=2000\neth0 families=IPV4 networks=",
                report.statements().getFirst().message());
    }

    @Test
    void everySubjectOfAWidespreadProblemIsReported() {
        List<Problem> conflicts = IntStream.range(100, 400)
                .mapToObj(
                        number -> new Problem(Severity.ERROR, "AddressConflict", "2001:db8::" + number, "text", "fix"))
                .toList();
        assertEquals(
                conflicts.stream().map(Problem::subject).toList(),
                NodeReport.of(written(new NodeReport("", List.of(), conflicts))).problems().stream()
                        .map(Problem::subject)
                        .toList());
    }

    @Test
    void manyLongProblemsFitIntoOneCondition() {
        List<Problem> many = IntStream.range(100, 1_100)
                .mapToObj(number -> new Problem(
                        Severity.WARNING, "A", "n" + number + "x".repeat(5_000), "🎈".repeat(5_000), "y".repeat(5_000)))
                .toList();
        List<Link> links = IntStream.range(0, 5_000)
                .mapToObj(number -> new Link("veth" + number, "02:00:00:00:00:01", true))
                .toList();
        ConfigurationState.Status status = written(new NodeReport("v".repeat(50_000), links, many));
        for (Condition condition : status.conditions()) {
            assertTrue(condition.message().length() <= 32_768, () -> condition.type() + " is too long");
        }
        NodeReport read = NodeReport.of(status);
        assertEquals(21, read.problems().size());
        assertEquals("980 more with the same problem", read.problems().getLast().text());
        assertEquals(64, read.links().size());
    }

    @Test
    void unknownAndMalformedConditionsAreIgnored() {
        Random random = new Random(7);
        String signs = "ab: \n,up0123456789";
        for (int round = 0; round < 20_000; round++) {
            StringBuilder message = new StringBuilder();
            for (int i = random.nextInt(60); i > 0; i--) {
                message.append(signs.charAt(random.nextInt(signs.length())));
            }
            List<String> types = List.of("nodeLinks", "speakerVersion", "Other");
            Condition condition = new Condition(
                    types.get(random.nextInt(3)), ConditionStatus.TRUE, null, "", "Warning", message.toString());
            NodeReport read = NodeReport.of(
                    new ConfigurationState.Status(ConfigurationState.Result.VALID, "", List.of(condition)));
            assertFalse(read.problems().stream().anyMatch(one -> one.subject().isEmpty()));
        }
    }

    /** Earlier controllers ignore a condition that they do not know, unless its reason is a severity. */
    @Test
    void storedFormatEightOnlyAddsACondition() {
        NodeReport seven = new NodeReport("1.0.0", List.of(UP), List.of());
        InterfaceSubnets subnets =
                new InterfaceSubnets(Map.of("eth0", Set.of(Cidr.containing(IpAddress.parse("192.0.2.1"), 24))));
        NodeReport eight = new NodeReport("1.0.0", List.of(UP), List.of(), Optional.empty(), subnets, Set.of());

        List<DesiredCondition> expected = new ArrayList<>(seven.statements());
        expected.add(new DesiredCondition(
                "nodeSubnets", ConfigurationState.ConditionStatus.TRUE, "Reported", "eth0 192.0.2.0/24"));
        assertEquals(expected, eight.statements());
        assertEquals(eight, NodeReport.of(written(eight)));
        assertEquals(InterfaceSubnets.NONE, NodeReport.of(written(seven)).subnets());
    }

    @Test
    void storedFormatElevenOnlyAddsACondition() {
        NodeReport ten = new NodeReport("1.0.0", List.of(UP), List.of());
        Set<IpAddress> gateways = Set.of(IpAddress.parse("192.0.2.1"), IpAddress.parse("2001:db8::1"));
        NodeReport eleven =
                new NodeReport("1.0.0", List.of(UP), List.of(), Optional.empty(), InterfaceSubnets.NONE, gateways);

        List<DesiredCondition> expected = new ArrayList<>(ten.statements());
        expected.add(new DesiredCondition(
                "defaultGateways", ConfigurationState.ConditionStatus.TRUE, "Reported", "192.0.2.1, 2001:db8::1"));
        assertEquals(expected, eleven.statements());
        assertEquals(eleven, NodeReport.of(written(eleven)));
        assertEquals(ten, NodeReport.of(written(ten)));
    }
}
