package dev.metallbj.lab.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.github.dockerjava.api.model.Network.Ipam;
import dev.metallbj.lab.chart.Helm;
import dev.metallbj.lab.cluster.product.Installation;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.k3s.K3sContainer;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/**
 * Runs the {@link AnnouncementScenario} on k3s in a Docker container, with a second container as the client. Needs
 * access to a Docker daemon that can run privileged containers, but no root. {@link ClusterE2eIT} runs the same steps.
 */
@Tag("e2e")
class K3sE2eIT {
    private static final String K3S_IMAGE = System.getProperty("k3s.image", "rancher/k3s:v1.34.1-k3s1");
    private static final String CLIENT_IMAGE = "busybox:1.37";

    /** k3s imports the archives in this directory at startup. */
    private static final String IMAGE_DIRECTORY = "/var/lib/rancher/k3s/agent/images/";

    @Test
    void anIpIsAnnouncedBeforeAndAfterASpeakerRestart(@TempDir Path directory) throws IOException {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "Docker is not available");
        try (Network network = network();
                K3sContainer k3s = new K3sContainer(DockerImageName.parse(K3S_IMAGE));
                GenericContainer<?> client = new GenericContainer<>(DockerImageName.parse(CLIENT_IMAGE))) {
            // servicelb, the load balancer of k3s, would claim the Service.
            k3s.withNetwork(network)
                    .withCommand("server", "--disable=traefik,servicelb,metrics-server", "--tls-san=" + k3s.getHost())
                    .withCopyFileToContainer(
                            MountableFile.forHostPath(Installation.image()), IMAGE_DIRECTORY + "metallb-java.tar")
                    .start();
            client.withNetwork(network).withCommand("sleep", "3600").start();
            Path kubeconfig = Files.writeString(directory.resolve("kubeconfig"), k3s.getKubeConfigYaml());
            try (KubernetesClient kubernetes = new KubernetesClientBuilder()
                    .withConfig(Config.fromKubeconfig(k3s.getKubeConfigYaml()))
                    .build()) {
                var scenario = new AnnouncementScenario(
                        Helm.of(directory, kubeconfig), kubernetes, ip -> repliesToArp(client, ip));
                scenario.install();
                scenario.announceAndRestartSpeaker();
            }
        }
    }

    /** Docker assigns addresses from the start of the subnet, far below the pool. */
    private static Network network() {
        Ipam ipam = new Ipam().withConfig(new Ipam.Config().withSubnet("192.0.2.0/24"));
        return Network.builder()
                .createNetworkCmdModifier(command -> command.withIpam(ipam))
                .build();
    }

    private static boolean repliesToArp(GenericContainer<?> client, String ip) {
        try {
            var result = client.execInContainer("arping", "-f", "-w", "1", "-I", "eth0", ip);
            if (!result.getStderr().isEmpty()) {
                throw new IllegalStateException("arping failed: " + result.getStderr());
            }
            return result.getExitCode() == 0;
        } catch (IOException e) {
            throw new IllegalStateException("cannot run arping in the client container", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while arping ran", e);
        }
    }
}
