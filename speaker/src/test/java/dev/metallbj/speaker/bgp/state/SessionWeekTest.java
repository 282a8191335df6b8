package dev.metallbj.speaker.bgp.state;

import static dev.metallbj.speaker.bgp.state.Conversation.SECOND;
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

/** A week of virtual time with outages, resets, a socket that is full and jumps of the clock, while routes come and go. */
class SessionWeekTest {
    private static final long WEEK = Duration.ofDays(7).toNanos();
    private static final int HOLD = 9;

    private final Conversation talk = new Conversation(Conversation.peer("", false));
    private final Session session = talk.session;
    private final RouterTable router = new RouterTable();
    private final Set<Cidr> wanted = new HashSet<>();
    private long outageUntil;
    private long troubleAt;
    private long heardAt;
    private int sessions;

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void theRouterHasWhatIsWantedSoonAfterEveryTrouble(long seed) {
        Random random = new Random(seed);
        while (talk.now < WEEK) {
            talk.toNextDue();
            disturb(random);
            boolean passes = talk.now >= outageUntil;
            carryOut(passes);
            if (passes) {
                answer();
            }
            if (talk.now - Math.max(troubleAt, outageUntil) > 45 * SECOND) {
                assertEquals(SessionState.ESTABLISHED, session.state());
                assertEquals(wanted, router.routes.keySet());
                assertTrue(talk.now - heardAt <= HOLD * SECOND / 3, "keepalives are on time");
            }
        }
        assertTrue(sessions > 500, "sessions: " + sessions);
    }

    private void disturb(Random random) {
        int what = random.nextInt(1000);
        switch (what) {
            case 0, 1 -> outageUntil = talk.now + random.nextLong(what == 0 ? 300 * SECOND : 8 * SECOND);
            case 2 -> talk.now += random.nextLong(600 * SECOND);
            case 3 -> session.disconnected(talk.now);
            case 4 -> talk.receive(Notification.of(ErrorCode.RESET).message());
            case 5 -> session.pathDown(talk.now);
            case 6 -> session.configure(Conversation.peer("p" + random.nextInt(), false), talk.now);
            default -> {
                if (what < 200) {
                    Cidr prefix =
                            Conversation.prefix((random.nextBoolean() ? "198.51.100.%d/32" : "2001:db8:100::%d/128")
                                    .replace("%d", "" + random.nextInt(8)));
                    boolean comes = !wanted.remove(prefix) && wanted.add(prefix);
                    session.route(prefix, Conversation.PLAIN.filter(_ -> comes));
                }
                return;
            }
        }
        troubleAt = talk.now;
    }

    private void carryOut(boolean passes) {
        if (talk.effects().stream().anyMatch(Effect.Close.class::isInstance)) {
            router.routes.clear();
        }
        if (session.state() == SessionState.CONNECT && passes) {
            session.connected(Conversation.LOCAL, talk.now);
        } else if (session.state() == SessionState.CONNECT) {
            session.dialFailed(Effect.Kind.REFUSED, "no answer", talk.now);
        }
    }

    private void answer() {
        for (List<Message> sent = talk.sent(); !sent.isEmpty(); sent = talk.sent()) {
            router.readAll(sent);
            if (sent.getFirst().type() == MessageType.OPEN) {
                sessions++;
                talk.receive(Conversation.open(HOLD));
            } else if (sent.getFirst().type() == MessageType.KEEPALIVE) {
                heardAt = talk.now;
                talk.receive(Message.KEEPALIVE);
            }
        }
    }
}
