package dev.metallbj.speaker.membership.agent;

import dev.metallbj.memberlist.MemberlistAgent;
import dev.metallbj.memberlist.state.Endpoint;
import dev.metallbj.memberlist.state.Member;
import java.time.Duration;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs members that join and leave, with a rate limit. An attacker who can forge members could otherwise cause endless
 * log lines, each of which costs more than the member. Used by the gossip thread.
 */
final class MemberLog {
    private static final Logger LOG = LoggerFactory.getLogger(MemberlistAgent.class);
    private static final long RATE_LIMIT_PERIOD = Duration.ofSeconds(10).toNanos();

    /** The maximum number of lines per period. The rest are only counted. */
    private static final int MAX_LINES = 256;

    private long periodEnds;
    private int changes;

    void joined(Member member, long now) {
        if (shouldLog(member, now)) {
            LOG.atLevel(level(member))
                    .addKeyValue("member", member.name())
                    .addKeyValue("address", Endpoint.text(member.endpoint().address()))
                    .log("speaker joined the gossip group");
        }
    }

    void gone(Member member, long now) {
        if (shouldLog(member, now)) {
            LOG.atLevel(level(member))
                    .addKeyValue("member", member.name())
                    .addKeyValue("state", member.status().name().toLowerCase(Locale.ROOT))
                    .addKeyValue("silentMillis", (now - member.heardAt()) / 1_000_000)
                    .log("speaker is no longer in the gossip group");
        }
    }

    /** Returns the log level, which depends on whether the member is a known speaker. */
    private static Level level(Member member) {
        return member.isUnknown() ? Level.DEBUG : Level.INFO;
    }

    private boolean shouldLog(Member member, long now) {
        flush(now);
        if (!LOG.isEnabledForLevel(level(member))) {
            return false;
        }
        if (changes == 0) {
            periodEnds = now + RATE_LIMIT_PERIOD;
        }
        return ++changes <= MAX_LINES;
    }

    /** Logs how many lines were suppressed. Call it periodically. */
    void flush(long now) {
        if (changes == 0 || now - periodEnds < 0) {
            return;
        }
        if (changes > MAX_LINES) {
            LOG.atWarn()
                    .addKeyValue("count", changes - MAX_LINES)
                    .log("too many speakers joined or left the gossip group to log each one");
        }
        changes = 0;
    }
}
