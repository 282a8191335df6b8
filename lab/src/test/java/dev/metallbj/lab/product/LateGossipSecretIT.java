package dev.metallbj.lab.product;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.component.LogLine;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Simulates a new installation, where the speakers start before the controller has created the gossip Secret. */
@NeedsLab
class LateGossipSecretIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String SECRET = "metallb-memberlist";

    @Test
    void aSpeakerReadsTheSecretFromTheApiOnceItExists() {
        try (Lab lab = Lab.withSharedApiServer().nodes(1).start()) {
            ComponentProcess speaker = lab.startSpeaker(
                    lab.nodes().getFirst(), "--ml-secret-key-path=/nonexistent", "--ml-secret-name=" + SECRET);
            speaker.awaitLog(line -> line.event().equals("waitingForSecret"), TIMEOUT);
            lab.kubernetes()
                    .secrets()
                    .inNamespace(lab.namespace())
                    .resource(new SecretBuilder()
                            .withNewMetadata()
                            .withName(SECRET)
                            .endMetadata()
                            .withStringData(Map.of("secretkey", "some text for this test"))
                            .build())
                    .create();
            LogLine on = speaker.awaitLog(line -> line.message().equals("gossip is enabled"), TIMEOUT);
            assertEquals("true", on.field("encrypted"));
            speaker.awaitReady(TIMEOUT);
        }
    }
}
