package dev.metallbj.lab.product;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.Alone;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.component.ComponentProcess.Kind;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.process.CgroupChecksMain;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests both components and the lab's limits with cgroup v2, in a {@link LinuxGuest}, whatever the machine uses. */
@NeedsLab
@Alone
@Tag("slow")
class CgroupV2IT {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /**
     * Mounts the hierarchy as systemd does. {@code pod NAME POD-LIMIT CONTAINER-LIMIT} creates the cgroups that a kubelet
     * would. {@code privileged NAME COMMAND} runs a command there in the host's cgroup namespace, and {@code container}
     * in its own, where only its own cgroup is visible. Both replace the shell that calls them.
     */
    private static final String SETUP = """
            ip link set vec0 address NODE_MAC up && ip link set lo up && ip address add NODE_V4/24 dev vec0
            mount -t cgroup2 -o nsdelegate,memory_recursiveprot cgroup2 /sys/fs/cgroup
            pods=/sys/fs/cgroup/kubepods
            delegate() { echo '+cpu +memory' >$1/cgroup.subtree_control; }
            delegate /sys/fs/cgroup && mkdir $pods && delegate $pods
            limit() { mkdir $1 && echo $2 >$1/memory.max; }
            pod() { limit $pods/$1 $2 && delegate $pods/$1 && limit $pods/$1/main $3; }
            privileged() { echo $BASHPID >$pods/$1/main/cgroup.procs && exec "${@:2}"; }
            remount='umount /sys/fs/cgroup && mount -t cgroup2 cgroup2 /sys/fs/cgroup && exec "$@"'
            container() { privileged $1 unshare --cgroup --mount sh -c "$remount" remount "${@:2}"; }
            """;

    @AutoClose
    private static Lab lab;

    private static LinuxGuest guest;

    @BeforeAll
    static void boot() {
        UnpackedPackages packages = UnpackedPackages.of("uml");
        lab = Lab.withSharedApiServer().nodes(1).withoutDataPath().start();
        LabNode node = lab.nodes().getFirst();
        guest = new LinuxGuest(lab, node, packages);
        guest.run(SETUP.replace("NODE_MAC", node.addresses().mac())
                .replace("NODE_V4", node.addresses().v4()));
    }

    @ParameterizedTest
    @EnumSource
    void anInsufficientLimitOfTheContainerOrThePodIsReported(Kind kind) {
        guest.run("""
                pod small-KIND max 63M
                output=$(container small-KIND 'SCRIPT' 2>&1); [ $? = 2 ]
                echo "$output"; [[ $output == *'too small: /sys/fs/cgroup/memory.max is 66060288, 63Mi'* ]]
                pod small-pod-KIND 63M max
                output=$(privileged small-pod-KIND 'SCRIPT' 2>&1); [ $? = 2 ]
                echo "$output"; [[ $output == *"too small: $pods/small-pod-KIND/memory.max is 66060288, 63Mi"* ]]
                """.replace("KIND", kind.name())
                .replace("SCRIPT", kind.startScript().toString()));
    }

    /** Each MiB above 100Mi adds three quarters of a MiB to the controller's 48 and the speaker's 40, or 64. */
    @Test
    void bothComponentsSizeTheirHeapAndAnnounceAServiceWithinTheirLimit() {
        guest.run("pod controller max 104M && pod speaker max 104M");
        guest.start(
                Kind.CONTROLLER,
                "container controller",
                "--webhook-mode=disabled",
                "--port=7473",
                "--health-probe-port=0");
        guest.start(Kind.SPEAKER, "container speaker");
        for (String file : List.of("ipaddresspool", "l2advertisement")) {
            apply(lab.namespace(), file);
        }
        apply("default", "service");
        lab.endpoints().setReady("default", "dns", lab.nodes());

        assertTrue(
                Await.until(TIMEOUT, () -> !lab.client().resolve("192.0.2.53").isEmpty()), guest::log);
        guest.run("""
                grep -qzx -- -Xmx%dm /proc/$controller/cmdline
                grep -qzx -- -Xmx%dm /proc/$speaker/cmdline
                kill $controller && wait $controller
                kill $speaker && wait $speaker
                grep -qx 'oom_kill 0' $pods/controller/memory.events && grep -qx 'oom_kill 0' $pods/speaker/memory.events
                """.formatted(ProjectFiles.isNative() ? 75 : 51, ProjectFiles.isNative() ? 75 : 43));
    }

    private static void apply(String namespace, String file) {
        lab.apiServer()
                .manifests()
                .apply(ProjectFiles.get("lab/manifests/dns-server/" + file + ".yaml"), namespace, Map.of());
    }

    @Test
    void theLabSetsAndReadsLimitsOnAHostAndInAContainer() throws IOException {
        // The class path is too long for the console.
        Path arguments = Files.writeString(
                lab.run().directory().resolve("java-arguments"),
                "-XX:TieredStopAtLevel=1 -XX:-UsePerfData --enable-native-access=ALL-UNNAMED -Djava.io.tmpdir=/run -cp \"%s\" %s"
                        .formatted(System.getProperty("java.class.path"), CgroupChecksMain.class.getName()));
        String java = "'%s/bin/java' '@%s'".formatted(System.getProperty("java.home"), arguments);
        guest.run(java);
        guest.run("pod lab max max && (container lab " + java + ")");
    }
}
