package dev.metallbj.lab.bench.reply;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.AddressWatch;
import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.node.LabNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** An otherwise idle lab with one node that announces one IP, for measurements on the wire. */
final class SingleIpLab implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String SERVICE =
            "{apiVersion: v1, kind: Service, metadata: {name: one}, spec: {type: LoadBalancer, ports: [{port: 80}]}}";

    private final Lab lab;
    private final IpAddress ip;

    private SingleIpLab(Lab lab, IpAddress ip) {
        this.lab = lab;
        this.ip = ip;
    }

    /** Starts the lab with an IPv4 Service, and returns once it is announced. */
    static SingleIpLab start(Progress progress) {
        Lab lab = BenchLab.start(1, BenchLab.SMALL_POOL, progress);
        try {
            LabNode node = lab.nodes().getFirst();
            progress.step("starting controller and speaker");
            ComponentProcess controller = lab.startController();
            ComponentProcess speaker = lab.startSpeaker(node);
            lab.apiServer().manifests().applyText(SERVICE, "default", Map.of());
            lab.endpoints().setReady("default", "one", List.of(node));
            speaker.awaitLog(line -> line.event().equals("serviceAnnounced"), TIMEOUT);
            IpAddress ip = address(lab);
            // The controller is no longer needed, and would compete for the CPU.
            controller.stop();
            return new SingleIpLab(lab, ip);
        } catch (RuntimeException | Error e) {
            lab.close();
            throw e;
        }
    }

    private static IpAddress address(Lab lab) {
        try (AddressWatch watch = new AddressWatch(lab.kubernetes(), "default")) {
            return IpAddress.parse(watch.awaitAddress("one", TIMEOUT).ip());
        }
    }

    Lab lab() {
        return lab;
    }

    /** Returns the announced IP. */
    IpAddress ip() {
        return ip;
    }

    /** Returns the node's own IP, for which its kernel replies. */
    IpAddress nodeIp() {
        return IpAddress.parse(lab.nodes().getFirst().host().addresses().v4());
    }

    @Override
    public void close() {
        lab.close();
    }
}
