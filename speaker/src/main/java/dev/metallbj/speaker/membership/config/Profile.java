package dev.metallbj.speaker.membership.config;

import dev.metallbj.memberlist.state.Parameters;
import dev.metallbj.speaker.membership.FailoverTime;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** The default values for the parameters that the file omits. */
public enum Profile {
    FAST,
    LAN,
    WAN;

    /** Finds a profile by its case-insensitive name. */
    static Optional<Profile> named(String name) {
        return Arrays.stream(values())
                .filter(profile -> profile.name().equalsIgnoreCase(name))
                .findFirst();
    }

    /** Lists all profile names for an error message. */
    static String names() {
        return Arrays.stream(values()).map(Profile::toString).collect(Collectors.joining(", "));
    }

    /** Returns the values. A {@code --failover-time} below the default shortens the timers of {@link #FAST}. */
    public Parameters parameters(Duration failoverTime) {
        return switch (this) {
            case FAST -> shorten(Parameters.FAST, failoverTime);
            case LAN -> Parameters.LAN;
            case WAN -> Parameters.WAN;
        };
    }

    private static Parameters shorten(Parameters base, Duration failoverTime) {
        return new Parameters(
                base.tcpTimeout(),
                base.indirectChecks(),
                base.retransmitMult(),
                base.suspicionMult(),
                base.suspicionMaxTimeoutMult(),
                base.pushPullInterval(),
                FailoverTime.scale(base.probeTimeout(), failoverTime),
                FailoverTime.scale(base.probeInterval(), failoverTime),
                base.disableTcpPings(),
                base.awarenessMaxMultiplier(),
                base.gossipNodes(),
                FailoverTime.scale(base.gossipInterval(), failoverTime),
                base.gossipToTheDeadTime(),
                base.udpBufferSize(),
                base.adoptVersions());
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
