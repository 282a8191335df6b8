package dev.metallbj.speaker.bgp.state;

import static dev.metallbj.speaker.bgp.state.SessionFixture.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.Cidr;
import dev.metallbj.speaker.bgp.wire.ErrorCode;
import dev.metallbj.speaker.bgp.wire.Message;
import dev.metallbj.speaker.bgp.wire.MessageType;
import dev.metallbj.speaker.bgp.wire.Notification;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates a week of route changes with outages, resets, full socket buffers and clock jumps. */
class SessionWeekTest {
    private static final long WEEK = Duration.ofDays(7).toNanos();
    private static final int HOLD = 9;

    private final SessionFixture fixture = new SessionFixture(SessionFixture.peer("", false));
    private final Session session = fixture.session;
    private final RouterTable router = new RouterTable();
    private final Set<Cidr> wanted = new HashSet<>();
    private long outageUntil;
    private long faultAt;
    private long receivedAt;
    private int sessions;

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void theRouterConvergesSoonAfterEveryFault(long seed) {
        Random random = new Random(seed);
        while (fixture.now < WEEK) {
            fixture.toNextDue();
            disturb(random);
            boolean passes = fixture.now >= outageUntil;
            applyEffects(passes);
            if (passes) {
                respond();
            }
            if (fixture.now - Math.max(faultAt, outageUntil) > 45 * SECOND) {
                assertEquals(SessionState.ESTABLISHED, session.state());
                assertEquals(wanted, router.routes.keySet());
                assertTrue(fixture.now - receivedAt <= HOLD * SECOND / 3, "keepalives are on time");
            }
        }
        assertTrue(sessions > 500, "sessions: " + sessions);
    }

    private void disturb(Random random) {
        int what = random.nextInt(1000);
        switch (what) {
            case 0, 1 -> outageUntil = fixture.now + random.nextLong(what == 0 ? 300 * SECOND : 8 * SECOND);
            case 2 -> fixture.now += random.nextLong(600 * SECOND);
            case 3 -> session.disconnected(fixture.now);
            case 4 -> fixture.receive(Notification.of(ErrorCode.RESET).message());
            case 5 -> session.pathDown(fixture.now);
            case 6 -> session.configure(SessionFixture.peer("p" + random.nextInt(), false), fixture.now);
            default -> {
                if (what < 200) {
                    Cidr prefix =
                            SessionFixture.prefix((random.nextBoolean() ? "198.51.100.%d/32" : "2001:db8:100::%d/128")
                                    .replace("%d", "" + random.nextInt(8)));
                    boolean comes = !wanted.remove(prefix) && wanted.add(prefix);
                    session.route(prefix, SessionFixture.PLAIN.filter(_ -> comes));
                }
                return;
            }
        }
        faultAt = fixture.now;
    }

    private void applyEffects(boolean passes) {
        if (fixture.effects().stream().anyMatch(Effect.Close.class::isInstance)) {
            router.routes.clear();
        }
        if (session.state() == SessionState.CONNECT && passes) {
            session.connected(SessionFixture.LOCAL, fixture.now);
        } else if (session.state() == SessionState.CONNECT) {
            session.dialFailed(Effect.Kind.REFUSED, "no answer", fixture.now);
        }
    }

    private void respond() {
        for (List<Message> sent = fixture.sent(); !sent.isEmpty(); sent = fixture.sent()) {
            router.readAll(sent);
            if (sent.getFirst().type() == MessageType.OPEN) {
                sessions++;
                fixture.receive(SessionFixture.open(HOLD));
            } else if (sent.getFirst().type() == MessageType.KEEPALIVE) {
                receivedAt = fixture.now;
                fixture.receive(Message.KEEPALIVE);
            }
        }
    }
}
