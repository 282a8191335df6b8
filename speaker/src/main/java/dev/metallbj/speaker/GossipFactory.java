package dev.metallbj.speaker;

import dev.metallbj.config.IpAddress;
import dev.metallbj.runtime.cli.Arguments;
import dev.metallbj.runtime.cli.StartupException;
import dev.metallbj.runtime.http.Health;
import dev.metallbj.runtime.log.LogEvent;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.runtime.report.NodeReport;
import dev.metallbj.speaker.cluster.ClusterCaches;
import dev.metallbj.speaker.layer2.Inbox;
import dev.metallbj.speaker.membership.agent.GossipCallbacks;
import dev.metallbj.speaker.membership.agent.GossipProblem;
import dev.metallbj.speaker.membership.agent.GossipProblemListener;
import dev.metallbj.speaker.membership.agent.MemberlistGossip;
import dev.metallbj.speaker.membership.agent.MemberlistMetrics;
import dev.metallbj.speaker.membership.config.GossipSettings;
import dev.metallbj.speaker.status.ProblemSource;
import dev.metallbj.speaker.status.StatusReporter;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the speaker's gossip from its flags and files, and connects it to the caches. */
final class GossipFactory {
    private static final Logger LOG = LoggerFactory.getLogger(GossipFactory.class);

    private final GossipSettings settings;
    private final List<String> fileProblems = new ArrayList<>();

    /**
     * Reads the files. If the secret is neither mounted nor in the API, waits for the controller to create it.
     *
     * @param failoverTime {@code --failover-time}, or this node's default
     * @param client reads the Secret
     * @throws StartupException if the configured secret cannot be read
     */
    GossipFactory(Arguments flags, Duration failoverTime, KubernetesClient client, String namespace)
            throws StartupException {
        Path file = Path.of(flags.get(SpeakerFlags.ML_CONFIG_FILE));
        boolean wan = flags.get(SpeakerFlags.ML_WAN_CONFIG);
        String directory = flags.get(SpeakerFlags.ML_SECRET_KEY_PATH);
        String secret = flags.get(SpeakerFlags.ML_SECRET_NAME);
        if (directory.isEmpty() || secret.isEmpty() || Files.exists(GossipSettings.secretFile(directory))) {
            settings = GossipSettings.read(file, wan, failoverTime, directory, fileProblems::add);
        } else {
            byte[] key = GossipSecretReader.await(client, namespace, secret);
            settings = GossipSettings.read(file, wan, failoverTime, key, fileProblems::add);
        }
        flags.get(SpeakerFlags.FAILOVER_TIME)
                .flatMap(_ -> settings.contradiction())
                .ifPresent(fileProblems::add);
    }

    /** Returns the gossip, not yet started. It is notified of the speaker Pods and nodes in {@code cluster}. */
    MemberlistGossip create(
            Arguments flags,
            IpAddress address,
            ClusterCaches cluster,
            StatusReporter reports,
            Inbox inbox,
            Metrics metrics,
            Health health) {
        MemberlistMetrics gossipMetrics = new MemberlistMetrics(metrics);
        for (String problem : fileProblems) {
            LOG.atWarn().addKeyValue("event", LogEvent.GOSSIP_BAD_CONFIG).log(problem);
            gossipMetrics.problem(GossipProblem.BAD_CONFIG);
            cluster.warnOwnPod(GossipProblem.BAD_CONFIG.reason(), problem);
        }
        reports.problems(
                ProblemSource.GOSSIP_FILES,
                fileProblems.stream()
                        .map(problem ->
                                GossipProblem.BAD_CONFIG.toReportEntry(flags.get(SpeakerFlags.ML_CONFIG_FILE), problem))
                        .toList());
        LOG.atInfo()
                .addKeyValue("address", address.toString())
                .addKeyValue("port", flags.get(SpeakerFlags.ML_BIND_PORT))
                .addKeyValue("profile", settings.profile())
                .addKeyValue("probeIntervalMs", settings.probeInterval().toMillis())
                .addKeyValue("encrypted", settings.isEncrypted())
                .log("gossip is enabled");
        MemberlistGossip gossip = new MemberlistGossip(
                flags.get(SpeakerFlags.NODE_NAME),
                flags.get(SpeakerFlags.ML_BIND_ADDRESS).orElseThrow(),
                address,
                flags.get(SpeakerFlags.ML_BIND_PORT),
                settings,
                new GossipCallbacks(
                        cluster::speakerPods,
                        cluster::nodeNames,
                        cluster::isNodeUp,
                        inbox::wake,
                        health.loop("gossip")::heartbeat,
                        inbox,
                        gossipMetrics,
                        new GossipProblemListener() {
                            @Override
                            public void report(GossipProblem problem, String message) {
                                cluster.warnOwnPod(problem.reason(), message);
                            }

                            @Override
                            public void onProblemsChanged(List<NodeReport.Problem> problems) {
                                reports.problems(ProblemSource.GOSSIP, problems);
                            }
                        }));
        cluster.onSpeakerPods(gossip::podsChanged);
        cluster.onNodes(gossip::nodesChanged);
        return gossip;
    }
}
