package dev.metallbj.speaker;

import dev.metallbj.runtime.cli.StartupException;
import dev.metallbj.runtime.kubernetes.Causes;
import dev.metallbj.runtime.log.LogEvent;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the gossip Secret from the API server if it is not mounted yet. In a new installation, the controller creates
 * it seconds after the speakers start, and the kubelet would retry the mount only with increasing backoff.
 */
final class GossipSecretReader {
    private static final Logger LOG = LoggerFactory.getLogger(GossipSecretReader.class);
    private static final String KEY = "secretkey";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    /** Shorter than the chart's startup probe allows, so that the speaker can log the reason. */
    private static final Duration TIMEOUT = Duration.ofSeconds(100);

    private GossipSecretReader() {}

    /**
     * Waits up to 100 s for the Secret.
     *
     * @return its content
     * @throws StartupException with the reason, if it cannot be read in time
     */
    static byte[] await(KubernetesClient client, String namespace, String name) throws StartupException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        String lastLogged = "";
        while (true) {
            String problem;
            try {
                Optional<byte[]> key = read(client, namespace, name);
                if (key.isPresent()) {
                    return key.get();
                }
                problem = "Secret "
                        + namespace
                        + "/"
                        + name
                        + " with the key "
                        + KEY
                        + " does not exist yet; check that the controller, which creates it"
                        + " (--ml-secret-name), is running. This node announces nothing until the Secret"
                        + " exists";
            } catch (KubernetesClientException | IllegalArgumentException e) {
                problem = "Secret " + namespace + "/" + name + " cannot be read: " + Causes.line(e);
            }
            if (!problem.equals(lastLogged)) {
                LOG.atInfo().addKeyValue("event", LogEvent.WAITING_FOR_SECRET).log("waiting: {}", problem);
                lastLogged = problem;
            }
            if (System.nanoTime() - end > 0) {
                throw new StartupException("no memberlist Secret after " + TIMEOUT.toSeconds() + " s: " + problem);
            }
            pause();
        }
    }

    private static Optional<byte[]> read(KubernetesClient client, String namespace, String name) {
        Secret secret = client.secrets().inNamespace(namespace).withName(name).get();
        return Optional.ofNullable(secret)
                .map(Secret::getData)
                .map(data -> data.get(KEY))
                .map(text -> Base64.getDecoder().decode(text));
    }

    private static void pause() throws StartupException {
        try {
            Thread.sleep(POLL_INTERVAL);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartupException("interrupted while waiting for the secret", e);
        }
    }
}
