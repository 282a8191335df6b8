package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.SYSTEM;
import static dev.metallbj.lab.controller.ControllerCluster.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.metallbj.controller.Controller;
import dev.metallbj.controller.bootstrap.secret.GossipSecretCreator;
import dev.metallbj.runtime.kubernetes.Clients;
import dev.metallbj.speaker.membership.config.GossipKeyDerivation;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.Config;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Tests how the controller creates the Secret with the gossip key. Each test uses its own Secret. */
@Tag("api")
class MemberlistSecretIT {

    private static final String DEPLOYMENT = "metallb-controller";

    @AutoClose
    private static ControllerCluster cluster;

    @BeforeAll
    static void start() {
        cluster = ControllerCluster.start();
    }

    @AfterEach
    void stopController() {
        cluster.stopController();
    }

    @Test
    void theSecretIsCreatedOnceAndHasNoOwner() {
        cluster.startController("--ml-secret-name=made", "--deployment=" + DEPLOYMENT);
        Secret created = awaitSecret("made");
        String text = key(created);
        assertEquals(22, text.length(), text);
        assertEquals(16, Base64.getDecoder().decode(text).length);
        assertTrue(GossipKeyDerivation.of(text.getBytes(UTF_8)).isPresent());
        assertEquals(List.of(), created.getMetadata().getOwnerReferences());
        cluster.awaitEvent(SYSTEM, "made", "MemberlistSecretCreated");
        cluster.stopController();

        cluster.runController("--ml-secret-name=made", "--deployment=" + DEPLOYMENT);
        assertEquals(created, awaitSecret("made"), "an existing gossip key is kept");
    }

    @Test
    void twoControllersCreateOneSecret() {
        Controller first = cluster.startController("--ml-secret-name=raced", "--deployment=" + DEPLOYMENT);
        try {
            cluster.startController("--ml-secret-name=raced", "--deployment=" + DEPLOYMENT);
            Secret created = awaitSecret("raced");
            await("both are ready", () -> first.health().readinessFailures().isEmpty());
            assertEquals(created, awaitSecret("raced"));
        } finally {
            first.close();
        }
    }

    @Test
    void aSecretWithoutTheKeyIsReportedAndNotChanged() {
        Secret foreign = cluster.client()
                .resource(new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace(SYSTEM)
                        .withName("foreign")
                        .endMetadata()
                        .withStringData(Map.of("other", "value"))
                        .build())
                .create();
        cluster.startController("--ml-secret-name=foreign", "--deployment=" + DEPLOYMENT);
        cluster.awaitEvent(SYSTEM, "foreign", "Warning", "MemberlistSecretInvalid", "no key secretkey");
        assertEquals(foreign.getData(), awaitSecret("foreign").getData());
    }

    @Test
    void anExistingSecretLosesOnlyItsOwningDeployment() {
        cluster.server().manifests().applyText("""
                apiVersion: v1
                kind: Secret
                metadata:
                  name: owned
                  ownerReferences:
                  - {apiVersion: apps/v1, kind: Deployment, name: controller, uid: a}
                  - {apiVersion: example.com/v1, kind: SealedSecret, name: gossip, uid: b}
                stringData: {secretkey: earlier}
                """, SYSTEM, Map.of());
        List<OwnerReference> other =
                awaitSecret("owned").getMetadata().getOwnerReferences().subList(1, 2);
        cluster.startController("--ml-secret-name=owned", "--deployment=" + DEPLOYMENT);
        await(
                "one owner",
                () -> awaitSecret("owned").getMetadata().getOwnerReferences().equals(other));
        assertEquals("earlier", key(awaitSecret("owned")));
    }

    @Test
    void anOwnerThatTheControllerMayNotRemoveCausesAWarningWithTheManualFix() {
        cluster.server().manifests().applyText("""
                apiVersion: v1
                kind: Secret
                metadata:
                  name: protected
                  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: controller, uid: a}]
                stringData: {secretkey: earlier}
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: Role
                metadata: {name: secret-reader}
                rules: [{apiGroups: [""], resources: [secrets], verbs: [get]}]
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: secret-reader}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: secret-reader}
                subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: secret-reader}]
                """, SYSTEM, Map.of());
        Config config = Config.fromKubeconfig(cluster.server().kubeconfig().toFile());
        config.setImpersonateUsername("secret-reader");
        List<String> messages = new CopyOnWriteArrayList<>();
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                messages.add(event.getLevel() + " " + event.getFormattedMessage());
            }
        };
        Logger logger = (Logger) LoggerFactory.getLogger(GossipSecretCreator.class);
        appender.start();
        logger.addAppender(appender);
        try {
            cluster.startControllerThrough(Clients.connect(config, "metallb-controller"), "--ml-secret-name=protected");
            await(
                    "the warning",
                    () -> messages.contains("WARN the gossip key Secret will be deleted with the controller's"
                            + " Deployment; remove its ownerReferences"));
        } finally {
            logger.detachAppender(appender);
        }
        assertEquals(
                1, awaitSecret("protected").getMetadata().getOwnerReferences().size());
    }

    @Test
    void noSecretIsCreatedWithoutAName() {
        List<String> before = names();
        cluster.runController("--deployment=" + DEPLOYMENT);
        assertEquals(before, names());
    }

    @Test
    void theSecretIsCreatedOnceTheApiServerIsReachable() {
        cluster.server().stop();
        Controller controller = cluster.startController("--ml-secret-name=late", "--deployment=" + DEPLOYMENT);
        assertFalse(controller.health().readinessFailures().isEmpty());
        cluster.server().start();
        assertFalse(key(awaitSecret("late")).isEmpty());
    }

    private static String key(Secret secret) {
        byte[] decoded = Base64.getDecoder().decode(secret.getData().get("secretkey"));
        return new String(decoded, UTF_8);
    }

    private static List<String> names() {
        return cluster.client().secrets().inNamespace(SYSTEM).list().getItems().stream()
                .map(secret -> secret.getMetadata().getName())
                .sorted()
                .toList();
    }

    private static Secret awaitSecret(String name) {
        await("Secret " + name, () -> find(name).isPresent());
        return find(name).orElseThrow();
    }

    private static Optional<Secret> find(String name) {
        return Optional.ofNullable(
                cluster.client().secrets().inNamespace(SYSTEM).withName(name).get());
    }
}
