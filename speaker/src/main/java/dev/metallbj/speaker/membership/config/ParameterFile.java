package dev.metallbj.speaker.membership.config;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.metallbj.memberlist.AgentSettings;
import dev.metallbj.memberlist.state.Parameters;
import dev.metallbj.memberlist.wire.Encryption;
import dev.metallbj.memberlist.wire.GossipKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads {@code config.json}, a JSON object of optional fields: memberlist's parameters under their usual names, and
 * {@code Profile}, which is specific to metallb-java.
 */
final class ParameterFile {
    /** More than a ConfigMap can hold. */
    private static final long MAX_BYTES = 1 << 20;

    // memberlist enables compression in all of its profiles, and so does metallb-java.
    private static final boolean DEFAULT_COMPRESSION = true;

    private static final int MAX_COUNT = 100;
    private static final int MAX_QUEUE_DEPTH = 65_536;

    // A packet must hold an alive message with full metadata, and fit in a UDP datagram.
    private static final int MIN_PACKET_BYTES = 700;
    private static final int MAX_PACKET_BYTES = 65_507;

    private final Optional<GossipKey> key;
    private final Consumer<String> problems;

    private ParameterFile(Optional<GossipKey> key, Consumer<String> problems) {
        this.key = key;
        this.problems = problems;
    }

    /** See {@link GossipSettings#read}. */
    static GossipSettings read(
            Path file, Profile profile, Duration failoverTime, Optional<GossipKey> key, Consumer<String> problems) {
        ParameterFile reader = new ParameterFile(key, problem -> problems.accept(file + ": " + problem));
        JsonNode object = reader.readObject(file, profile);
        return reader.readSettings(new FieldReader(object, reader.problems), profile, failoverTime);
    }

    /** Returns the file's content, or an empty object if the file is missing or invalid. */
    private JsonNode readObject(Path file, Profile profile) {
        JsonMapper mapper = JsonMapper.builder()
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .build();
        String hint = "it must be a JSON object such as {\"ProbeInterval\": \"200ms\"}. The defaults of the profile "
                + profile + " are used";
        try {
            if (Files.size(file) > MAX_BYTES) {
                problems.accept("is larger than " + MAX_BYTES + " bytes; " + hint);
                return mapper.createObjectNode();
            }
            JsonNode document = mapper.readTree(Files.readAllBytes(file));
            if (document.isObject()) {
                return document;
            }
            problems.accept("is not a JSON object; " + hint);
        } catch (NoSuchFileException _) {
            return mapper.createObjectNode();
        } catch (JsonProcessingException e) {
            problems.accept("is not valid JSON (" + firstLine(e) + "); " + hint);
        } catch (IOException e) {
            problems.accept("cannot be read (" + e + "); " + hint);
        }
        return mapper.createObjectNode();
    }

    // The other lines contain only parser internals. A document that is nested too deeply has no location.
    private static String firstLine(JsonProcessingException e) {
        JsonLocation place = e.getLocation();
        String where = place == null ? "" : "line " + place.getLineNr() + ": ";
        return where + e.getOriginalMessage().lines().findFirst().orElse("unreadable");
    }

    private GossipSettings readSettings(FieldReader fields, Profile given, Duration failoverTime) {
        Profile profile = fields.profile("Profile", given);
        Parameters parameters = readParameters(fields, profile.parameters(failoverTime));
        Encryption encryption = new Encryption(
                key, fields.bool("GossipVerifyIncoming", true), fields.bool("GossipVerifyOutgoing", true));
        GossipSettings settings = new GossipSettings(
                profile.toString(),
                parameters,
                encryption,
                fields.bool("EnableCompression", DEFAULT_COMPRESSION),
                fields.integer("HandoffQueueDepth", AgentSettings.HANDOFF_QUEUE_DEPTH, 1, MAX_QUEUE_DEPTH),
                fields.duration("QueueCheckInterval", AgentSettings.QUEUE_CHECK_INTERVAL),
                failoverTime);
        fields.reportUnknownFields();
        return settings;
    }

    private Parameters readParameters(FieldReader fields, Parameters fallback) {
        Duration probeTimeout = fields.duration("ProbeTimeout", fallback.probeTimeout());
        Duration probeInterval = fields.duration("ProbeInterval", fallback.probeInterval());
        if (probeTimeout.compareTo(probeInterval) > 0) {
            problems.accept("ProbeTimeout: " + FieldReader.print(probeTimeout) + " is longer than ProbeInterval: "
                    + FieldReader.print(probeInterval) + "; it should be about half of it. The defaults "
                    + FieldReader.print(fallback.probeTimeout()) + " and "
                    + FieldReader.print(fallback.probeInterval()) + " are used for both");
            probeTimeout = fallback.probeTimeout();
            probeInterval = fallback.probeInterval();
        }
        return new Parameters(
                fields.duration("TCPTimeout", fallback.tcpTimeout()),
                fields.integer("IndirectChecks", fallback.indirectChecks(), 0, MAX_COUNT),
                fields.integer("RetransmitMult", fallback.retransmitMult(), 1, MAX_COUNT),
                fields.integer("SuspicionMult", fallback.suspicionMult(), 1, MAX_COUNT),
                fields.integer("SuspicionMaxTimeoutMult", fallback.suspicionMaxTimeoutMult(), 1, MAX_COUNT),
                fields.duration("PushPullInterval", fallback.pushPullInterval()),
                probeTimeout,
                probeInterval,
                fields.bool("DisableTcpPings", fallback.disableTcpPings()),
                fields.integer("AwarenessMaxMultiplier", fallback.awarenessMaxMultiplier(), 1, MAX_COUNT),
                fields.integer("GossipNodes", fallback.gossipNodes(), 1, MAX_COUNT),
                fields.duration("GossipInterval", fallback.gossipInterval()),
                fields.duration("GossipToTheDeadTime", fallback.gossipToTheDeadTime()),
                fields.integer("UDPBufferSize", fallback.udpBufferSize(), MIN_PACKET_BYTES, MAX_PACKET_BYTES),
                fallback.adoptVersions());
    }
}
