package dev.metallbj.memberlist;

import static dev.metallbj.memberlist.TestGroup.SOON;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.metallbj.memberlist.wire.MemberStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests {@link MemberlistAgent#checkKernel} with real sockets on loopback. */
class KernelCheckTest {
    @AutoClose
    private final TestGroup group = TestGroup.of(3, TestAgent.key("secret"));

    private final TestAgent checker = group.get(0);
    private final TestAgent checked = group.get(1);

    @Test
    void anAcceptedConnectionIsAResponseAndNoProblemForEitherAgent() {
        checker.agent.checkKernel("node-2");
        awaitResponses("node-2");
        checker.agent.checkKernel("node-3");
        awaitResponses("node-2", "node-3");

        assertEquals(List.of(true, true), checker.acceptedKernelChecks);
        group.all().forEach(agent -> assertEquals(List.of(), agent.problems, agent::toString));
    }

    @Test
    void aRefusedConnectionIsAResponseButDoesNotReviveTheMember() {
        killCheckedAgent();

        checker.agent.checkKernel("node-2");

        awaitResponses("node-2");
        assertEquals(List.of(false), checker.acceptedKernelChecks);
        assertEquals(MemberStatus.DEAD, checker.peer("node-2").status());
    }

    @Test
    void aMemberThatHasLeftIsChecked() {
        checked.agent.leave();
        Await.until(SOON, group::toString, () -> checker.sees("node-2", MemberStatus.LEFT));

        checker.agent.checkKernel("node-2");

        awaitResponses("node-2");
    }

    @Test
    void anUnknownNodeIsIgnored() {
        checker.agent.checkKernel("node-9");
        checker.agent.checkKernel("node-3");

        awaitResponses("node-3");
    }

    @Test
    void aCheckIsQueuedUntilTheGossipThreadHasOpenedItsConnection() {
        AgentRequests requests = new AgentRequests();
        requests.checkKernel("node-2");
        List<Boolean> whileOpening = new ArrayList<>();

        assertFalse(requests.isKernelCheckQueued("node-3"));
        requests.takeKernelChecks(node -> whileOpening.add(requests.isKernelCheckQueued(node)));

        assertEquals(List.of(true), whileOpening);
        assertFalse(requests.isKernelCheckQueued("node-2"));
    }

    /** The kernel ignores new connections to a port whose accept queue is full, like a machine that is off. */
    @Test
    void aTimeoutIsNoResponse() throws IOException {
        killCheckedAgent();
        List<Socket> queued = new ArrayList<>();
        try (ServerSocket port = new ServerSocket(AgentSettings.PORT, 1, checked.address)) {
            assertThrows(SocketTimeoutException.class, () -> {
                for (int i = 0; i < 10; i++) {
                    queued.add(new Socket());
                    queued.getLast().connect(new InetSocketAddress(checked.address, port.getLocalPort()), 100);
                }
            });

            checker.agent.checkKernel("node-2");
            Await.sleep(700);
            checker.agent.checkKernel("node-3");

            awaitResponses("node-3");
        } finally {
            for (Socket socket : queued) {
                socket.close();
            }
        }
    }

    private void killCheckedAgent() {
        checked.close();
        Await.until(SOON, group::toString, () -> checker.sees("node-2", MemberStatus.DEAD));
    }

    private void awaitResponses(String... nodes) {
        Await.until(SOON, group::toString, () -> checker.kernelResponses.size() >= nodes.length);
        assertEquals(List.of(nodes), checker.kernelResponses);
    }
}
