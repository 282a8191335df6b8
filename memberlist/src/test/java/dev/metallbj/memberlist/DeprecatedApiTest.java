package dev.metallbj.memberlist;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.memberlist.wire.Bytes;
import java.net.InetAddress;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

/** Checks that an application that uses the deprecated method names still works. */
@SuppressWarnings("deprecation")
class DeprecatedApiTest {
    private final Map<String, InetAddress> peers = Map.of("a", Loopback.next(), "b", Loopback.next());
    private final Set<String> calls = ConcurrentHashMap.newKeySet();

    private final class OldDelegate implements Delegate, Meter {
        @Override
        public Map<String, InetAddress> peers() {
            return peers;
        }

        @Override
        public void told(Bytes content) {
            calls.add("told " + content);
        }

        @Override
        public void turned() {
            calls.add("turned");
        }

        @Override
        public boolean isMissed(String name) {
            return name.equals("b");
        }

        @Override
        public void answered(long nanos) {
            calls.add("answered");
        }

        @Override
        public Meter meter() {
            return this;
        }
    }

    @Test
    void deprecatedMethodsAndCallbacksStillWork() {
        Bytes content = Bytes.of(new byte[] {7});
        try (MemberlistAgent a = join("a");
                MemberlistAgent b = join("b")) {
            b.describe(content);
            Await.until(
                    TestGroup.SOON,
                    () -> a.view().toString(),
                    () -> a.view().peers().values().stream()
                            .anyMatch(member -> member.meta().equals(content) && !member.isStranger()));
            a.tell("b", content);
            Await.until(TestGroup.SOON, calls::toString, () -> calls.size() == 3);
        }
        assertEquals(Set.of("told 07", "turned", "answered"), calls);
        assertTrue(new OldDelegate().isExpectedUp("b"));
        assertFalse(new OldDelegate().isExpectedUp("a"));
    }

    private MemberlistAgent join(String name) {
        return MemberlistAgent.join(AgentSettings.lan(name, requireNonNull(peers.get(name))), new OldDelegate());
    }
}
