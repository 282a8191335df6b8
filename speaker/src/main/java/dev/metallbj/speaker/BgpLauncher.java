package dev.metallbj.speaker;

import dev.metallbj.runtime.cli.Arguments;
import dev.metallbj.runtime.cli.CommonFlags;
import dev.metallbj.runtime.kubernetes.informer.Informers;
import dev.metallbj.runtime.kubernetes.informer.Selection;
import dev.metallbj.speaker.bgp.BgpAnnouncer;
import dev.metallbj.speaker.bgp.BgpSettings;
import dev.metallbj.speaker.cluster.BgpPeerName;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;

/**
 * Starts BGP when the first BGPPeer appears. Until then, BGP costs one watch and none of its classes is loaded.
 * Thread-safe.
 */
final class BgpLauncher {
    private volatile Optional<BgpAnnouncer> announcer = Optional.empty();

    /**
     * Runs {@code onFirst} once, on the client's thread, as soon as a BGPPeer exists. The callback must call
     * {@link #start}.
     */
    void awaitPeer(KubernetesClient client, String namespace, Runnable onFirst) {
        Informers informers = new Informers(client);
        informers.add(Selection.in(namespace, BgpPeerName.class), _ -> {
            if (!isRunning()) {
                onFirst.run();
                informers.close();
            }
        });
        informers.start();
    }

    void start(Arguments flags, String namespace, BgpAnnouncer.Shared shared) {
        BgpSettings settings = new BgpSettings(
                flags.get(SpeakerFlags.NODE_NAME),
                namespace,
                flags.get(CommonFlags.POD_NAME),
                flags.get(SpeakerFlags.IGNORE_EXCLUDE_LB),
                flags.get(SpeakerFlags.BGP_CORDON) == SpeakerFlags.OnCordon.DEPREFER,
                flags.get(SpeakerFlags.BGP_DRAIN_TIME),
                flags.get(SpeakerFlags.BGP_LOCAL_DELAY),
                SpeakerFlags.bootDelay(flags));
        announcer = Optional.of(new BgpAnnouncer(settings, shared));
        announcer.get().start();
    }

    boolean isRunning() {
        return announcer.isPresent();
    }

    // These methods avoid method references, which would load BgpAnnouncer.
    void linksChanged() {
        if (isRunning()) {
            announcer.orElseThrow().linksChanged();
        }
    }

    /** Runs an action that pauses the process, without dropping a BFD session. */
    void runPausing(Runnable action) {
        if (isRunning()) {
            announcer.orElseThrow().runPausing(action);
        } else {
            action.run();
        }
    }

    void routesChanged() {
        if (isRunning()) {
            announcer.orElseThrow().clusterChanged();
        }
    }

    void leave(boolean isReplaced) {
        if (isRunning()) {
            announcer.orElseThrow().leave(isReplaced);
        }
    }

    boolean awaitLeft() throws InterruptedException {
        return !isRunning() || announcer.orElseThrow().awaitLeft();
    }
}
