package dev.metallbj.lab.training;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.Requirements;
import dev.metallbj.lab.apiserver.Binaries;
import dev.metallbj.lab.apiserver.ServiceAddresses;
import dev.metallbj.lab.node.Node;
import dev.metallbj.lab.node.ServiceHome;
import dev.metallbj.lab.program.Program;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import dev.metallbj.lab.webhook.LoopbackWebhook;
import dev.metallbj.speaker.packet.MacAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Builds the AOT caches of both components in {@link ProjectFiles#dist} from a realistic training run: webhook calls,
 * pools, allocation, announcement, gossip, a handover, a stand-in, a scrape and shutdown.
 *
 * <p>It does nothing if the caches are up to date. The exit code is 0 on success, 1 on failure, and 2 for a missing
 * prerequisite.
 */
public final class Training {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final Duration PACE = Duration.ofMillis(50);
    private static final String OPERATOR = "metallb"; // as in the manifests
    private static final String USERS = "default";
    private static final List<String> SERVICES = List.of("web-service", "database");

    private final Lab lab;
    private final Recording controllerClasses;
    private final Recording speakerClasses;

    private Training(Lab lab) {
        this.lab = lab;
        this.controllerClasses = ofController(lab.run().folder());
        this.speakerClasses = ofSpeaker(lab.run().folder());
    }

    private static Recording ofController(Path folder) {
        return Recording.of(Program.Kind.CONTROLLER, folder);
    }

    private static Recording ofSpeaker(Path folder) {
        return Recording.of(Program.Kind.SPEAKER, folder);
    }

    private static boolean isUpToDate() {
        Path nowhere = Path.of(""); // unused, because nothing is recorded
        return ofController(nowhere).isUpToDate() && ofSpeaker(nowhere).isUpToDate();
    }

    /** Runs the training and exits the JVM. */
    public static void main(String[] args) {
        if (isUpToDate()) {
            return;
        }
        Optional<String> obstacle = Requirements.check().or(Training::noApiServer);
        if (obstacle.isPresent()) {
            System.err.println("no AOT caches, programs start slower: " + obstacle.get());
            System.exit(2);
        }
        try (Lab lab = Lab.builder()
                .nodes(2)
                .namespace(OPERATOR)
                .crds(ProjectFiles.get("crds/manifests"))
                .start()) {
            new Training(lab).run();
        } catch (RuntimeException e) {
            System.err.println("the training failed: " + e.getMessage());
            System.exit(1);
        }
        System.exit(0);
    }

    /** Does not install the API server, because that can take minutes. */
    private static Optional<String> noApiServer() {
        return Binaries.present().isPresent()
                ? Optional.empty()
                : Optional.of("there is no kube-apiserver; make apiserver builds one");
    }

    private void run() {
        Map<String, String> record = controllerClasses.begin();
        // Create the certificate without recording. Only the first start needs those classes, but every start loads the
        // whole cache.
        LoopbackWebhook.withCertificate(lab);
        Node first = lab.nodes().getFirst();
        Program controller = lab.startController(LoopbackWebhook.FLAGS, record, Optional.empty());
        Program speaker = lab.startSpeaker(first, List.of(), speakerClasses.begin(), Optional.empty());
        controller.awaitReady(LIMIT);
        speaker.awaitReady(LIMIT);
        work(controller, speaker);
        controllerClasses.end(controller);
        speakerClasses.end(speaker);
        report(controllerClasses.make(lab.processes()), controllerClasses);
        report(speakerClasses.make(lab.processes()), speakerClasses);
    }

    private void work(Program controller, Program speaker) {
        apply("ipaddresspool.yaml", OPERATOR);
        apply("l2advertisement-minimal.yaml", OPERATOR);
        apply("services.yaml", USERS);
        SERVICES.forEach(service -> lab.endpoints().setReady(USERS, service, lab.nodes()));
        List<String> addresses = SERVICES.stream().map(this::awaitAddress).toList();
        addresses.forEach(
                ip -> await("an answer for " + ip, () -> !lab.client().arp(ip).isEmpty()));
        Program other = lab.startSpeaker(lab.nodes().getLast());
        await("two members of the group", () -> speaker.members("alive") == 2);
        apply("l2advertisement-full.yaml", OPERATOR);
        controller.metrics();
        speaker.metrics();
        standIn(other, addresses.getLast());
        Program next = lab.startSpeaker(lab.nodes().getLast());
        next.awaitReady(LIMIT);
        next.stop();
        lab.kubernetes()
                .services()
                .inNamespace(USERS)
                .withName(SERVICES.getFirst())
                .delete();
        await("one member of the group", () -> speaker.members("alive") == 1);
        await(
                addresses.getLast() + " announced",
                () -> !lab.client().arp(addresses.getLast()).isEmpty());
    }

    /** Every rolling update uses a stand-in. Loading its classes then would take most of a second under a CPU limit. */
    private void standIn(Program other, String address) {
        Node node = lab.nodes().getLast();
        other.awaitReady(LIMIT);
        ServiceHome.set(lab.kubernetes(), USERS, SERVICES.getLast(), node);
        MacAddress mac = MacAddress.parse(node.host().addresses().mac());
        await(
                address + " at " + node,
                () -> lab.client().arp(address).stream()
                        .anyMatch(answer -> answer.mac().equals(mac)));
        Await.pause(Duration.ofSeconds(1)); // wait for the anti-spoofing check
        other.kill();
        await("a stand-in for " + node, () -> !lab.client().arp(address).isEmpty());
    }

    private void apply(String file, String namespace) {
        lab.apiServer()
                .manifests()
                .apply(ProjectFiles.get("lab/manifests/home-cluster").resolve(file), namespace, Map.of());
    }

    private String awaitAddress(String service) {
        await("an address of " + service, () -> !addresses(service).isEmpty());
        return addresses(service).getFirst();
    }

    private List<String> addresses(String service) {
        return ServiceAddresses.of(lab.kubernetes(), USERS, service);
    }

    private static void await(String what, BooleanSupplier condition) {
        Await.require(PACE, LIMIT, condition, () -> "not yet " + what);
    }

    private static void report(long bytes, Recording recording) {
        System.out.printf("%s: %d MiB%n", recording.cache(), bytes >> 20);
    }
}
