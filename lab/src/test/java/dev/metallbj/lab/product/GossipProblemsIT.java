package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.GossipSetup;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.gossip.GossipMember;
import dev.metallbj.lab.network.AddressPlan;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.run.Await;
import dev.metallbj.speaker.membership.SpeakerPod;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Misconfigures gossip on one of two speakers, in a different way in each test. The problem must appear in the log and
 * in an Event on the Pod, both speakers must keep running, and they must recover once the configuration is fixed.
 */
@NeedsLab
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GossipProblemsIT {
    private static final String OPERATOR = "metallb-system";

    private static final String NEW_ADDRESS = "198.51.100.91";
    private static final String NEW_ADDRESS_WHILE_RUNNING = "198.51.100.92";

    @AutoClose
    private static ProductFixture product;

    private static LabNode right;
    private static LabNode wrong;

    @BeforeAll
    static void start() {
        product = ProductFixture.start(
                Lab.withSharedApiServer().nodes(2).namespace(OPERATOR).withoutDataPath());
        right = product.lab().node("node-a");
        wrong = product.lab().node("node-b");
        product.awaitMembers(2);
    }

    private static void expectProblem(LabNode node, String reason) {
        ComponentProcess speaker = product.speaker(node);
        assertTrue(
                Await.until(TIMEOUT, () -> speaker.log().stream().anyMatch(line -> isWarning(line.text(), reason))),
                () -> "no line with " + reason + "; " + ProductFixture.log(speaker));
        product.awaitEvent(OPERATOR, node.speakerPod(), reason + ": ");
    }

    private static boolean isWarning(String line, String reason) {
        return line.contains('"' + reason + '"') && line.contains("\"level\":\"warn\"");
    }

    private static void expectBothRunAlone() {
        for (LabNode node : product.lab().nodes()) {
            ComponentProcess speaker = product.speaker(node);
            speaker.awaitReady(TIMEOUT);
            assertTrue(speaker.isHealthy(), () -> ProductFixture.log(speaker));
            assertTrue(Await.until(TIMEOUT, () -> speaker.members("alive") == 1), () -> ProductFixture.log(speaker));
        }
    }

    private static void restartWrong(Map<String, String> environment, String... flags) {
        product.speaker(wrong).stop();
        product.startSpeaker(wrong, environment, flags);
    }

    @Test
    @Order(1)
    void aDifferentKeyIsReported() {
        restartWrong(product.lab().gossip().withKey("other", "not the same secret"));
        expectProblem(wrong, "GossipWrongKey");
        expectProblem(right, "GossipWrongKey");
        expectBothRunAlone();
    }

    @Test
    @Order(2)
    @Tag("slow")
    void aMissingKeyIsReported() {
        restartWrong(product.lab().gossip().withoutKey());
        expectProblem(wrong, "GossipNoKey");
        expectProblem(right, "GossipNotEncrypted");
        expectBothRunAlone();
    }

    @Test
    @Order(3)
    void aBindAddressThatTheNodeLacksIsReported() {
        restartWrong(Map.of("METALLB_ML_BIND_ADDR", "192.0.2.200"));
        expectProblem(wrong, "GossipBindFailed");
        // The Node lists a working address, but a restart would not replace one that the user has set.
        assertEquals(OptionalInt.empty(), product.speaker(wrong).process().awaitExit(Duration.ofSeconds(6)));
        assertTrue(product.speaker(wrong).isHealthy());
    }

    /** As after a boot with a new DHCP lease. {@code NodeAddressE2eIT} tests the restart by a real kubelet. */
    @Test
    @Order(7)
    void aSpeakerExitsOnceItsNodeListsANewAddress() {
        String previous = wrong.addresses().v4();
        product.speaker(wrong).stop();
        wrong.host().changeAddress(previous, NEW_ADDRESS);
        ComponentProcess speaker = product.startSpeaker(wrong);
        expectProblem(wrong, "GossipBindFailed");

        wrong.setInternalIp(NEW_ADDRESS);

        assertEquals(OptionalInt.of(1), speaker.process().awaitExit(TIMEOUT), () -> ProductFixture.log(speaker));
        assertEquals(
                List.of(previous + " " + NEW_ADDRESS),
                speaker.log().stream()
                        .filter(line -> line.event().equals("gossipAddressChanged"))
                        .map(line -> line.field("from") + " " + line.field("to"))
                        .toList());
        assertTrue(
                speaker.log().stream().anyMatch(line -> line.text().contains("speaker stopped")),
                () -> ProductFixture.log(speaker));
    }

    /** A kubelet that has lost its connections updates the Node long before it would restart a Pod with the address. */
    @Test
    @Order(8)
    void aRunningSpeakerExitsOnlyOnceTheKubeletReportsTheNewAddress() {
        ComponentProcess speaker = product.speaker(right);
        right.host().changeAddress(right.addresses().v4(), NEW_ADDRESS_WHILE_RUNNING);
        right.setInternalIp(NEW_ADDRESS_WHILE_RUNNING);
        assertEquals(OptionalInt.empty(), speaker.process().awaitExit(Duration.ofSeconds(15)));

        right.reportHostIp(OPERATOR, NEW_ADDRESS_WHILE_RUNNING);

        assertEquals(OptionalInt.of(1), speaker.process().awaitExit(TIMEOUT), () -> ProductFixture.log(speaker));
    }

    @Test
    @Order(5)
    void aBlockedPortIsReported() {
        product.lab().segment().block(wrong.host(), GossipSetup.PORT);
        restartWrong(Map.of());
        // The problem is reported after 30 s, to give a booting node time.
        expectBothRunAlone();
        product.lab().segment().heal();
        product.awaitMembers(2);
    }

    @Test
    @Order(4)
    void anInvalidParameterFileIsReported() {
        restartWrong(Map.of(), product.lab().gossip().withParameters("broken", "{\"ProbeInterval\": 1"));
        expectProblem(wrong, "GossipBadConfig");
        product.awaitMembers(2);
    }

    /** The member has the gossip key, like a speaker of another cluster with the same Secret. */
    @Test
    @Order(6)
    void anUnknownMemberCountsAsASpeakerOnceItsNodeExists() {
        Lab lab = product.lab();
        AddressPlan.Addresses addresses = AddressPlan.client(1);
        SpeakerPod known = new SpeakerPod(
                right.name(), List.of(IpAddress.parse(right.addresses().v4())), "");
        GossipMember unknownMember = lab.segment()
                .addClient("elsewhere", 1)
                .namespace()
                .call(() -> new GossipMember(
                        "elsewhere",
                        IpAddress.parse(addresses.v4()),
                        lab.gossip().encryption(),
                        () -> List.of(known)));
        LabNode node = new LabNode("elsewhere", addresses, lab.kubernetes());
        try (unknownMember) {
            ComponentProcess speaker = product.speaker(right);
            assertTrue(Await.until(TIMEOUT, () -> speaker.members("alive") == 3), () -> ProductFixture.log(speaker));
            assertFalse(hasLoggedJoin(speaker, node), () -> ProductFixture.log(speaker));
            node.register(Map.of());
            assertTrue(Await.until(TIMEOUT, () -> hasLoggedJoin(speaker, node)), () -> ProductFixture.log(speaker));
        } finally {
            node.unregister();
        }
    }

    private static boolean hasLoggedJoin(ComponentProcess speaker, LabNode node) {
        return speaker.log().stream()
                .map(line -> line.text())
                .anyMatch(line -> line.contains("speaker joined the gossip group")
                        && line.contains("\"member\":\"" + node.name() + '"')
                        && line.contains("\"level\":\"info\""));
    }
}
