package dev.metallbj.speaker.cluster;

import dev.metallbj.config.Config;
import dev.metallbj.crd.ConfigParser;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.crd.L2Advertisement;
import dev.metallbj.crd.ParsedConfig;
import dev.metallbj.runtime.kubernetes.informer.ObjectCache;
import dev.metallbj.runtime.log.LogEvent;
import dev.metallbj.runtime.metrics.ClientMetrics;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the configuration that the speaker uses, which is the {@linkplain ConfigParser#parseUsable usable part} of the
 * pools and L2Advertisements. Parsing is lazy, so that a hundred changes at once are parsed only once. Only the
 * announcer's loop thread triggers it.
 */
final class ConfigCache {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigCache.class);

    private final ObjectCache<IPAddressPool> pools;
    private final ObjectCache<L2Advertisement> advertisements;
    private final ClientMetrics metrics;
    private final Consumer<ParsedConfig> listener;
    private volatile boolean changed = true;
    private volatile Config inUse = Config.EMPTY;
    private volatile boolean isRead;
    private String lastWarning = "";

    /** @param listener receives the result of each parse; must not block */
    ConfigCache(
            ObjectCache<IPAddressPool> pools,
            ObjectCache<L2Advertisement> advertisements,
            ClientMetrics metrics,
            Consumer<ParsedConfig> listener) {
        this.pools = pools;
        this.advertisements = advertisements;
        this.metrics = metrics;
        this.listener = listener;
    }

    /** Records that a pool or an advertisement changed. Thread-safe. */
    void changed() {
        changed = true;
    }

    /** Returns the current configuration. It is the same object until its content changes. */
    Config current() {
        if (changed && pools.synced() && advertisements.synced()) {
            changed = false; // The flag is cleared first, so that a concurrent change is parsed next time.
            parse();
        }
        return inUse;
    }

    /** Returns the last result of {@link #current}. Thread-safe. */
    Config last() {
        return inUse;
    }

    /** Returns whether {@link #last} was read from the cluster. Thread-safe. */
    boolean isRead() {
        return isRead;
    }

    private void parse() {
        Collection<IPAddressPool> storedPools = pools.all();
        Collection<L2Advertisement> storedAdvertisements = advertisements.all();
        ParsedConfig parsed = ConfigParser.parse(storedPools, storedAdvertisements);
        switch (parsed) {
            case ParsedConfig.Valid(Config config, List<String> warnings) -> {
                metrics.configLoaded();
                use(config);
                warnOnChange(
                        String.join("; ", warnings),
                        "the configuration is in effect, but probably does not work as intended");
            }
            case ParsedConfig.Invalid invalid -> {
                metrics.configRejected();
                use(ConfigParser.parseUsable(storedPools, storedAdvertisements, inUse.advertisements()));
                warnOnChange(
                        invalid.summary(),
                        "the configuration is invalid; assigned IPs stay in their pools, and an invalid"
                                + " L2Advertisement keeps its last valid version or is ignored");
            }
        }
        isRead = true;
        listener.accept(parsed);
    }

    private void use(Config config) {
        if (!config.equals(inUse)) {
            inUse = config;
        }
    }

    private void warnOnChange(String details, String sentence) {
        if (!details.isEmpty() && !details.equals(lastWarning)) {
            LOG.atWarn()
                    .addKeyValue("event", LogEvent.CONFIGURATION)
                    .addKeyValue("problems", details)
                    .log(sentence);
        }
        lastWarning = details;
    }
}
