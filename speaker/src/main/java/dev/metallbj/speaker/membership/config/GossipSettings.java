package dev.metallbj.speaker.membership.config;

import dev.metallbj.memberlist.state.Parameters;
import dev.metallbj.memberlist.wire.Encryption;
import dev.metallbj.memberlist.wire.GossipKey;
import dev.metallbj.runtime.cli.StartupException;
import dev.metallbj.speaker.membership.FailoverTime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The gossip settings.
 *
 * @param profile {@code fast}, {@code lan} or {@code wan}: the source of the default values, for logging
 * @param parameters the state machine's parameters and the maximum UDP payload
 * @param encryption derived from the secret, GossipVerifyIncoming and GossipVerifyOutgoing
 * @param enableCompression whether to compress messages if that makes them smaller; compressed messages are always
 *     accepted
 * @param handoffQueueDepth the maximum number of packets queued for the event loop; more are dropped and counted
 * @param queueCheckInterval how often to check whether the broadcast queue is long enough to log a warning
 * @param failoverTime {@code --failover-time}. Below the default, it shortens the timers of the {@code fast} profile
 */
public record GossipSettings(
        String profile,
        Parameters parameters,
        Encryption encryption,
        boolean enableCompression,
        int handoffQueueDepth,
        Duration queueCheckInterval,
        Duration failoverTime) {
    /** The same path that MetalLB uses. */
    public static final Path DEFAULT_FILE = Path.of("/etc/metallb/memberlist/config.json");

    /** Creates settings with the default failover time. */
    public GossipSettings(
            String profile,
            Parameters parameters,
            Encryption encryption,
            boolean enableCompression,
            int handoffQueueDepth,
            Duration queueCheckInterval) {
        this(
                profile,
                parameters,
                encryption,
                enableCompression,
                handoffQueueDepth,
                queueCheckInterval,
                FailoverTime.DEFAULT);
    }

    /**
     * Reads the parameter file and the secret.
     *
     * @param file usually {@link #DEFAULT_FILE}; it need not exist
     * @param wan {@code --ml-wan-config}: the profile is {@code wan} unless the file sets one
     * @param secretDirectory {@code --ml-secret-key-path}; if empty, gossip is not encrypted
     * @param problems receives one message for each error, with the file, field, value and expected value. The field
     *     keeps its default. If the file is not a JSON object, all fields do.
     * @throws StartupException if the configured secret cannot be read, because unencrypted gossip would be worse
     */
    public static GossipSettings read(
            Path file, boolean wan, Duration failoverTime, String secretDirectory, Consumer<String> problems)
            throws StartupException {
        Optional<GossipKey> key = SecretDirectory.key(secretDirectory);
        return ParameterFile.read(file, wan ? Profile.WAN : Profile.FAST, failoverTime, key, problems);
    }

    /**
     * Like {@link #read(Path, boolean, Duration, String, Consumer)}, but takes the secret as bytes.
     *
     * @param secret if empty, gossip is not encrypted
     */
    public static GossipSettings read(
            Path file, boolean wan, Duration failoverTime, byte[] secret, Consumer<String> problems) {
        return ParameterFile.read(
                file, wan ? Profile.WAN : Profile.FAST, failoverTime, GossipKeyDerivation.of(secret), problems);
    }

    /** Returns a message if these settings cannot detect a failure within the failover time. */
    public Optional<String> contradiction() {
        Duration detection = Duration.ofNanos(parameters.shortestDetection(1));
        return detection.compareTo(failoverTime) <= 0
                ? Optional.empty()
                : Optional.of("--failover-time is " + failoverTime.toMillis() + "ms, but the gossip settings (profile "
                        + profile + ") need " + detection.toMillis()
                        + "ms to detect a failure, and take precedence. Remove --failover-time, or"
                        + " --ml-wan-config and the timers in the memberlist configuration file");
    }

    public boolean isEncrypted() {
        return encryption.key().isPresent();
    }

    /** Returns the path of the secret file in its directory. */
    public static Path secretFile(String secretDirectory) {
        return Path.of(secretDirectory, SecretDirectory.FILE);
    }

    /** Returns how often a member is probed, which shows in the log whether the parameter file has taken effect. */
    public Duration probeInterval() {
        return parameters.probeInterval();
    }
}
