package dev.metallbj.image.training;

import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.metallbj.runtime.jvm.JarLauncher;
import dev.metallbj.speaker.Speaker;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Runs both components without privileges, against an {@link ApiResponder} on loopback. The run covers startup, an IP
 * assignment, a webhook call, gossip, a failover, a scrape and shutdown. Components on a JVM record their classes.
 *
 * <p>Usage, from image/loopback.sh: {@code LoopbackTraining DIST DIRECTORY}. DIST has the layout of target/dist.
 * DIRECTORY contains server.p12 and ca.crt, and receives the logs and COMPONENT.classes. The exit code is 1 if a step
 * fails.
 */
final class LoopbackTraining {
    /** Generous, because the components may be emulated. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** Lets the work end that follows a change, such as Events and status updates. */
    private static final Duration SETTLING_PERIOD = Duration.ofSeconds(4);

    private static final char[] KEY_PASSWORD = "training".toCharArray();

    private static final String SPEAKER_PROPERTIES = String.join(
            " ",
            "-Dmetallb.excludeFile=image/training/excludel2.yaml",
            "-D" + JarLauncher.CLASS_PROPERTY + "=" + TrainingSpeaker.class.getName(),
            "-D" + JarLauncher.JAR_PROPERTY + "="
                    + TrainingSpeaker.class
                            .getProtectionDomain()
                            .getCodeSource()
                            .getLocation());

    private record Component(String name, Process process, int metricsPort) {}

    private final ObjectStore store = new ObjectStore();
    private final List<Component> running = new ArrayList<>();
    private final Path dist;
    private final Path directory;
    private final int apiPort;
    private final int webhookPort = freePort();
    private final int gossipPort = freePort();

    private LoopbackTraining(Path dist, Path directory) throws Exception {
        this.dist = dist;
        this.directory = directory;
        try (MappingIterator<ObjectNode> objects = new YAMLMapper()
                .readerFor(ObjectNode.class)
                .readValues(Path.of("image/training/objects.yaml").toFile())) {
            objects.forEachRemaining(
                    object -> store.put(object.get("kind").asText().toLowerCase(Locale.ROOT) + "s", object));
        }
        apiPort = startApi();
    }

    public static void main(String[] args) throws Exception {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly)));
        int code = 0;
        try {
            new LoopbackTraining(Path.of(args[0]), Path.of(args[1])).run();
        } catch (Exception e) {
            e.printStackTrace();
            code = 1;
        }
        System.exit(code); // the server's threads would keep the JVM running
    }

    private void run() throws Exception {
        // A token file, as in a Pod: the classes that parse a kubeconfig would otherwise be loaded at every start.
        Files.writeString(directory.resolve("token"), "none");
        // Only the first start in a cluster creates the certificate and the gossip key, so it is not recorded.
        ObjectNode service = store.delete("services", "web").orElseThrow();
        Component first = startController(false);
        await("the gossip key", () -> store.get("secrets", "memberlist").isPresent());
        stop(first);
        Files.write(directory.resolve("secretkey"), secret("memberlist", "secretkey"));

        Component peer = startSpeaker(2, false);
        Component witness = startSpeaker(3, false);
        Component controller = startController(true);
        Component speaker = startSpeaker(1, true);
        store.put("services", service.deepCopy());
        await(
                "an IP",
                () -> store.get("services", "web")
                        .orElseThrow()
                        .at("/status/loadBalancer")
                        .has("ingress"));
        awaitMembers(speaker, 3);
        awaitAnnouncement(peer);
        // Until now, the peer's node was the only candidate.
        ObjectNode node = store.get("nodes", "node-1").orElseThrow();
        node.withObject("/metadata/labels").remove("node.kubernetes.io/exclude-from-external-load-balancers");
        store.put("nodes", node);
        callWebhook();
        Thread.sleep(SETTLING_PERIOD);
        peer.process().destroyForcibly();
        running.remove(peer);
        awaitAnnouncement(speaker);
        await(
                "the controller's metrics",
                () -> !get(controller.metricsPort(), "/metrics").isEmpty());
        Thread.sleep(SETTLING_PERIOD);
        store.delete("services", "web");
        Thread.sleep(SETTLING_PERIOD);
        stop(controller);
        stop(speaker);
        stop(witness);
    }

    private int startApi() throws Exception {
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(KeyStore.getInstance(directory.resolve("server.p12").toFile(), KEY_PASSWORD), KEY_PASSWORD);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create(
                new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0, "/", new ApiResponder(store));
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.setExecutor(Executors.newCachedThreadPool());
        server.start();
        return server.getAddress().getPort();
    }

    private Component startController(boolean record) throws Exception {
        return start(
                "controller",
                record ? "controller" : "unrecorded-controller",
                record,
                List.of(
                        "--pod-name=controller",
                        "--ml-secret-name=memberlist",
                        "--lease-duration=5m", // an emulated controller would miss the default deadline
                        "--lease-renew-deadline=4m",
                        "--webhook-port=" + webhookPort,
                        "--status-page-port=" + freePort()));
    }

    private Component startSpeaker(int node, boolean record) throws Exception {
        return start(
                "speaker",
                record ? "speaker" : "unrecorded-speaker-" + node,
                record,
                List.of(
                        "--pod-name=speaker-" + node,
                        "--node-name=node-" + node,
                        "--ml-bindaddr=127.0.0." + node,
                        "--ml-bindport=" + gossipPort,
                        "--ml-labels=app.kubernetes.io/component=speaker",
                        "--ml-secret-name=memberlist",
                        "--ml-secret-key-path=" + directory));
    }

    /** Starts a component and waits until it is ready. */
    private Component start(String kind, String name, boolean record, List<String> flags) throws Exception {
        int metricsPort = freePort();
        int healthPort = freePort();
        // The shipped script sets the JVM's flags and class path, which the cache must match. Only the main class
        // differs.
        Path script = dist.resolve(kind + "/bin/metallb-" + kind);
        ProcessBuilder builder = new ProcessBuilder(
                        "sh",
                        "-c",
                        Files.readString(script).replace(Speaker.class.getName(), JarLauncher.class.getName()),
                        script.toString(),
                        "--namespace=training",
                        "--port=" + metricsPort,
                        "--health-probe-port=" + healthPort)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(name + ".log").toFile());
        builder.command().addAll(flags);
        // A Pod usually gets an IP. The host name checks that the native binary can resolve one.
        String apiHost = record ? "127.0.0.1" : "localhost";
        // The build's proxy settings and kubeconfig must not apply.
        builder.environment().keySet().retainAll(List.of("PATH", "JAVA_HOME"));
        builder.environment()
                .putAll(Map.of(
                        "KUBERNETES_AUTH_TRYKUBECONFIG", "false",
                        "KUBERNETES_AUTH_SERVICEACCOUNT_TOKEN",
                                directory.resolve("token").toString(),
                        "KUBERNETES_CERTS_CA_FILE", directory.resolve("ca.crt").toString(),
                        "KUBERNETES_SERVICE_HOST", apiHost,
                        "KUBERNETES_SERVICE_PORT", Integer.toString(apiPort)));
        String recording = " -XX:AOTMode=record -XX:AOTConfiguration=" + directory.resolve(kind + ".classes");
        builder.environment().put("JAVA_OPTS", SPEAKER_PROPERTIES + (record ? recording : ""));
        Component component = new Component(name, builder.start(), metricsPort);
        running.add(component);
        await("the readiness of the " + name, () -> !get(healthPort, "/readyz").isEmpty());
        return component;
    }

    /** A recording JVM writes its classes when it exits. */
    private void stop(Component component) throws InterruptedException {
        running.remove(component);
        component.process().destroy();
        if (!component.process().waitFor(TIMEOUT) || component.process().exitValue() != 0) {
            throw new IllegalStateException("the " + component.name() + " did not exit cleanly");
        }
    }

    private void awaitMembers(Component speaker, int count) throws Exception {
        String series = "metallb_memberlist_members{state=\"alive\"} " + count;
        await(
                count + " gossip members",
                () -> get(speaker.metricsPort(), "/metrics").contains(series));
    }

    private void awaitAnnouncement(Component speaker) throws Exception {
        await(
                "an announcement of the " + speaker.name(),
                () -> get(speaker.metricsPort(), "/metrics").contains("metallb_speaker_announced{"));
    }

    /** Uses a plain TLS socket, because the certificate is for the name of the webhook's Service. */
    private void callWebhook() throws Exception {
        KeyStore ca = KeyStore.getInstance("PKCS12");
        ca.load(null, null);
        InputStream pem = new ByteArrayInputStream(secret("metallb-webhook-cert", "ca.crt"));
        ca.setCertificateEntry("ca", CertificateFactory.getInstance("X.509").generateCertificate(pem));
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(ca);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        String review = """
                {"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": {"uid": "1",
                 "kind": {"group": "metallb.io", "version": "v1beta1", "kind": "IPAddressPool"}, "name": "pool",
                 "namespace": "training", "operation": "UPDATE", "object": %1$s, "oldObject": %1$s}}""".formatted(store.get("ipaddresspools", "pool").orElseThrow());
        String request = "POST /validate-metallb-io-v1beta1-ipaddresspool HTTP/1.1\r\nHost: webhook\r\n"
                + "Connection: close\r\nContent-Type: application/json\r\nContent-Length: " + review.length()
                + "\r\n\r\n" + review;
        await("a response from the webhook", () -> {
            try (Socket socket = tls.getSocketFactory().createSocket("127.0.0.1", webhookPort)) {
                socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
                return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8).contains("allowed");
            } catch (IOException e) {
                return false;
            }
        });
    }

    private byte[] secret(String name, String key) {
        return Base64.getDecoder()
                .decode(store.get("secrets", name)
                        .orElseThrow()
                        .at("/data/" + key)
                        .asText());
    }

    private void await(String what, Callable<Boolean> condition) throws Exception {
        long start = System.nanoTime();
        while (!condition.call()) {
            for (Component component : running) {
                if (!component.process().isAlive()) {
                    throw new IllegalStateException("the " + component.name() + " exited while waiting for " + what);
                }
            }
            if (System.nanoTime() - start > TIMEOUT.toNanos()) {
                throw new IllegalStateException("timed out while waiting for " + what);
            }
            Thread.sleep(500);
        }
    }

    /** Returns the body of a successful response, or else an empty string. */
    private static String get(int port, String path) {
        try (InputStream body =
                URI.create("http://127.0.0.1:" + port + path).toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "";
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }
}
