package dev.metallbj.runtime.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.crd.ConfigurationState;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Reads a speaker's ConfigurationState in each stored format. docs/development/releasing.md lists the formats. */
class StoredReportsTest {
    private static final String FORMAT_4 = """
            result: Valid
            conditions:
            - {type: speakerVersion, status: "True", reason: Reported, message: 0.1.0}
            - {type: nodeLinks, status: "True", reason: Reported, message: "eth0 02:00:00:00:00:01 up, eth1 02:00:00:00:00:02 down"}
            - {type: AddressConflict, status: "True", reason: Error, message: "2001:db8::1: text\\n  fix"}
            """;

    private static final String FORMAT_7 = FORMAT_4 + """
            - type: electionSettings
              status: "True"
              reason: Reported
              message: |-
                ruleSet=5 ignoreExcludeLB=false gossipPort=7946 starting=false complete=true standInFor=n2 failoverMillis=2000
                eth0 families=IPV4 networks=IPV4/24/1a2b
            - {type: deadPeers, status: "True", reason: Reported, message: "n2 since 2026-01-01T00:00:00Z"}
            - {type: gossipIsolated, status: "True", reason: Reported, message: "2026-01-01T00:00:03Z"}
            """;

    private static final String FORMAT_8 = FORMAT_7 + """
            - {type: nodeSubnets, status: "True", reason: Reported, message: eth0 192.0.2.0/24}
            """;

    @Test
    void formatFourHasTheVersionLinksAndProblems() {
        assertEquals(
                new NodeReport(
                        "0.1.0",
                        List.of(
                                new NodeReport.Link("eth0", "02:00:00:00:00:01", true),
                                new NodeReport.Link("eth1", "02:00:00:00:00:02", false)),
                        List.of(new NodeReport.Problem(
                                NodeReport.Severity.ERROR, "AddressConflict", "2001:db8::1", "text", "fix"))),
                read(FORMAT_4));
    }

    @Test
    void formatSevenHasTheStandInsFailoverTimeAndHeartbeat() {
        ElectionReport report = read(FORMAT_7).election().orElseThrow();

        assertEquals(
                List.of(new NetworkDigest(IpFamily.IPV4, 24, 0x1a2b)),
                report.interfaces().getFirst().networks());
        assertEquals(Set.of("n2"), report.standInFor());
        assertEquals(Optional.of(Duration.ofSeconds(2)), report.failoverTime());
        assertEquals(Map.of("n2", Instant.parse("2026-01-01T00:00:00Z")), report.deadPeers());
        assertEquals(Optional.of(Instant.parse("2026-01-01T00:00:03Z")), report.heartbeat());
    }

    @Test
    void formatEightHasTheSubnets() {
        assertEquals(
                Map.of("eth0", Set.of(Cidr.containing(IpAddress.parse("192.0.2.0"), 24))),
                read(FORMAT_8).subnets().byInterface());
    }

    private static NodeReport read(String status) {
        return NodeReport.of(new KubernetesSerialization().unmarshal(status, ConfigurationState.Status.class));
    }
}
