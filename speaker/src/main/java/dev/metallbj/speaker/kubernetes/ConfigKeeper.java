package dev.metallbj.speaker.kubernetes;

import dev.metallbj.config.Config;
import dev.metallbj.crd.ConfigParser;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.crd.L2Advertisement;
import dev.metallbj.crd.ParsedConfig;
import dev.metallbj.runtime.kubernetes.ObjectCache;
import dev.metallbj.runtime.metrics.ClientMetrics;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last good configuration. It is parsed when somebody asks and something changed, so that a hundred changes at once are parsed
 * once; only the announcer's loop thread asks.
 */
final class ConfigKeeper {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigKeeper.class);

    private final ObjectCache<IPAddressPool> pools;
    private final ObjectCache<L2Advertisement> advertisements;
    private final ClientMetrics metrics;
    private final Consumer<ParsedConfig> listener;
    private volatile boolean changed = true;
    private volatile Config lastGood = Config.EMPTY;
    private volatile boolean isRead;
    private String lastComplaint = "";

    /** @param listener is told what the configuration means each time it was read; must not block */
    ConfigKeeper(
            ObjectCache<IPAddressPool> pools,
            ObjectCache<L2Advertisement> advertisements,
            ClientMetrics metrics,
            Consumer<ParsedConfig> listener) {
        this.pools = pools;
        this.advertisements = advertisements;
        this.metrics = metrics;
        this.listener = listener;
    }

    /** A pool or an advertisement changed. From any thread. */
    void changed() {
        changed = true;
    }

    /** The configuration in force; the same object until it really changes. */
    Config current() {
        if (changed && pools.synced() && advertisements.synced()) {
            changed = false; // before reading: what changes meanwhile is read next time
            parse();
        }
        return lastGood;
    }

    /** What {@link #current} gave last. Any thread. */
    Config last() {
        return lastGood;
    }

    /** Whether {@link #last} comes from the cluster. Any thread. */
    boolean isRead() {
        return isRead;
    }

    private void parse() {
        ParsedConfig meaning = ConfigParser.parse(pools.all(), advertisements.all());

        switch (meaning) {
            case ParsedConfig.Valid(Config config, List<String> warnings) -> {
                metrics.configLoaded();
                if (!config.equals(lastGood)) {
                    lastGood = config;
                }
                say(
                        String.join("; ", warnings),
                        "the configuration is in effect, but probably does not work as intended");
            }
            case ParsedConfig.Invalid invalid -> {
                metrics.configRefused();
                say(invalid.summary(), "the configuration is invalid; the last valid configuration stays in effect");
            }
        }
        isRead = true;
        listener.accept(meaning);
    }

    private void say(String details, String sentence) {
        if (!details.isEmpty() && !details.equals(lastComplaint)) {
            LOG.atWarn()
                    .addKeyValue("event", "configuration")
                    .addKeyValue("problems", details)
                    .log(sentence);
        }
        lastComplaint = details;
    }
}
