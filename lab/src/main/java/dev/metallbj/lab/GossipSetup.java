package dev.metallbj.lab;

import dev.metallbj.lab.node.LabNode;
import dev.metallbj.memberlist.wire.Encryption;
import dev.metallbj.speaker.membership.config.GossipKeyDerivation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/**
 * The gossip configuration of a lab's speakers: the environment and mounted files that the chart provides. Thread-safe.
 */
public final class GossipSetup {
    /** The memberlist port, for UDP and TCP. */
    public static final int PORT = 7946;

    /** Selects the speakers' Pods. */
    public static final String LABELS = "app.kubernetes.io/name=metallb,app.kubernetes.io/component=speaker";

    /** Overrides the key in the environment of {@link Lab#startSpeaker}. */
    private static final String SECRET_KEY_PATH = "METALLB_ML_SECRET_KEY_PATH";

    private static final int KEY_BYTES = 16;

    private final boolean enabled;
    private final Path directory;
    private final String key;

    /**
     * Generates the gossip key.
     *
     * @param enabled whether gossip is enabled
     * @param directory the run's directory, which receives the key
     */
    GossipSetup(boolean enabled, Path directory) {
        this.enabled = enabled;
        this.directory = directory;
        byte[] bytes = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(bytes);
        // Use the same format as the controller.
        this.key = Base64.getEncoder().withoutPadding().encodeToString(bytes);
        writeKey("memberlist", key);
    }

    /** Returns the encryption settings with the speakers' key. */
    public Encryption encryption() {
        return Encryption.with(
                GossipKeyDerivation.of(key.getBytes(StandardCharsets.UTF_8)).orElseThrow());
    }

    /** Returns the gossip environment of a node's speaker, which is empty if gossip is disabled. */
    public Map<String, String> environment(LabNode node) {
        if (!enabled) {
            return Map.of();
        }
        Map<String, String> environment = new HashMap<>();
        environment.put("METALLB_ML_BIND_ADDR", node.host().addresses().ip());
        environment.put("METALLB_ML_BIND_PORT", Integer.toString(PORT));
        environment.put("METALLB_ML_LABELS", LABELS);
        environment.put(SECRET_KEY_PATH, directory.resolve("memberlist").toString());
        return environment;
    }

    /**
     * Returns an environment for {@link Lab#startSpeaker} that gives the speaker a different key.
     *
     * @param name the name of the key's directory, unique in the run
     * @param otherKey the exact content of the key file; if empty, gossip is not encrypted
     */
    public Map<String, String> withKey(String name, String otherKey) {
        return Map.of(SECRET_KEY_PATH, writeKey("memberlist-" + name, otherKey).toString());
    }

    /** Returns an environment that gives a speaker no key file. */
    public Map<String, String> withoutKey() {
        return Map.of(SECRET_KEY_PATH, "");
    }

    /**
     * Writes a parameter file, and returns the flag that makes a speaker read it instead of
     * {@code /etc/metallb/memberlist/config.json}.
     *
     * @param name the name of the file's directory, unique in the run
     * @param json the exact content
     */
    public String withParameters(String name, String json) {
        return "--ml-config-file="
                + write("memberlist-" + name, "config.json", json).resolve("config.json");
    }

    private Path writeKey(String name, String content) {
        return write(name, "secretkey", content);
    }

    /** Creates a directory with one file, like a volume mount. */
    private Path write(String name, String file, String content) {
        try {
            Path mount = Files.createDirectories(directory.resolve(name));
            Files.writeString(mount.resolve(file), content);
            return mount;
        } catch (IOException e) {
            throw new UncheckedIOException(name + "/" + file + " could not be written", e);
        }
    }
}
