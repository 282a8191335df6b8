package dev.metallbj.lab.demo;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.probe.CapturedFrame;
import dev.metallbj.lab.probe.GratuitousArp;
import dev.metallbj.lab.probe.PacketCapture;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Shows coexistence with another load balancer: only Services of our class are announced, on the selected interface.
 */
final class LoadBalancerClassAct implements Act {
    private static final String OPERATOR_NAMESPACE = "metallb-system";
    private static final String APP_NAMESPACE = "envoy-gateway-system";
    private static final String GATEWAY = "envoy-envoy-gateway-system-eg";
    private static final String OTHER = "someone-elses";
    private static final String GATEWAY_IP = "203.0.113.10";
    private static final String OTHER_IP = "203.0.113.77";
    private static final String INTERFACE = "ens3";

    private final StepRunner runner;

    LoadBalancerClassAct(StepRunner runner) {
        this.runner = runner;
    }

    @Override
    public String title() {
        return "ACT 2  Envoy Gateway alongside another load balancer: namespace " + OPERATOR_NAMESPACE + ", --lb-class";
    }

    @Override
    public Lab.Builder cluster() {
        return Lab.builder().nodes(3).interfaces(INTERFACE, "ens4").namespace(OPERATOR_NAMESPACE);
    }

    @Override
    public void play(DemoCluster demo) {
        String before = createOtherService(demo);
        try (PacketCapture wire = PacketCapture.onBridge(demo.lab().segment(), "arp")) {
            start(demo);
            ConnectionResult.Target gateway = checkAddress(demo);
            checkAnnouncement(demo, gateway, wire);
        }
        checkOtherServiceIsUnchanged(demo, before);
    }

    /** Creates another controller's Service, with status and endpoints, before the components start. */
    private String createOtherService(DemoCluster demo) {
        return runner.step(
                "Create a Service without a class, to which another controller has assigned " + OTHER_IP,
                () -> {
                    demo.lab().apiServer().manifests().createNamespace(APP_NAMESPACE);
                    demo.apply(APP_NAMESPACE, "envoy-gateway/service-other-controller.yaml");
                    writeOtherStatus(demo);
                    demo.setEndpoints(APP_NAMESPACE, OTHER, demo.lab().node("node-a"));
                    return otherServiceJson(demo);
                },
                json -> "resourceVersion " + resourceVersion(demo) + ", " + json.length() + " bytes of JSON");
    }

    private static void writeOtherStatus(DemoCluster demo) {
        demo.lab()
                .kubernetes()
                .services()
                .inNamespace(APP_NAMESPACE)
                .withName(OTHER)
                .editStatus(service -> new ServiceBuilder(service)
                        .editOrNewStatus()
                        .withNewLoadBalancer()
                        .addNewIngress()
                        .withIp(OTHER_IP)
                        .endIngress()
                        .endLoadBalancer()
                        .endStatus()
                        .build());
    }

    private static String otherServiceJson(DemoCluster demo) {
        return demo.lab().kubernetes().raw("/api/v1/namespaces/" + APP_NAMESPACE + "/services/" + OTHER);
    }

    private static String resourceVersion(DemoCluster demo) {
        return demo.lab()
                .kubernetes()
                .services()
                .inNamespace(APP_NAMESPACE)
                .withName(OTHER)
                .require()
                .getMetadata()
                .getResourceVersion();
    }

    private void start(DemoCluster demo) {
        runner.step("Start the components with --lb-class=metallb, and apply the envoy-gateway manifests", () -> {
            demo.startComponents("--lb-class=metallb");
            demo.awaitReady();
            demo.apply(OPERATOR_NAMESPACE, "envoy-gateway/ipaddresspool.yaml");
            demo.apply(OPERATOR_NAMESPACE, "envoy-gateway/l2advertisement.yaml");
            demo.apply(APP_NAMESPACE, "envoy-gateway/service.yaml");
            demo.setEndpoints(APP_NAMESPACE, GATEWAY, demo.lab().node("node-b"));
            return "the controller and all speakers are ready on port " + ComponentProcess.HEALTH_PORT;
        });
    }

    private ConnectionResult.Target checkAddress(DemoCluster demo) {
        return runner.step(
                "The gateway gets the IP that it requests",
                () -> {
                    ConnectionResult.Target gateway = demo.awaitTarget(APP_NAMESPACE, GATEWAY);
                    Check.equal("the IP of " + GATEWAY, GATEWAY_IP, gateway.ip());
                    return gateway;
                },
                gateway -> gateway.name() + " has " + gateway.ip());
    }

    /** Each node has two interfaces on the segment, so a reply on the wrong one would show up as a duplicate. */
    private void checkAnnouncement(DemoCluster demo, ConnectionResult.Target gateway, PacketCapture wire) {
        runner.step("The gateway is reachable and is announced only on " + INTERFACE + ", not on ens4", () -> {
            ConnectionResult visit = demo.visit(List.of(gateway)).getFirst();
            Check.equal("the interface that replies", INTERFACE, visit.port().interfaceName());
            Set<String> sources = wire.frames(GratuitousArp.about(gateway.ip())).stream()
                    .map(CapturedFrame::source)
                    .map(Object::toString)
                    .collect(Collectors.toCollection(TreeSet::new));
            Check.equal("the set of gratuitous ARP senders", Set.of(visit.mac().toString()), sources);
            return "ARP replies and gratuitous ARP come only from " + visit.mac();
        });
    }

    private void checkOtherServiceIsUnchanged(DemoCluster demo, String before) {
        runner.step("The other controller's Service is unchanged", () -> {
            demo.visitor().expectSilence(OTHER_IP);
            Check.equal("the JSON of " + OTHER, before, otherServiceJson(demo));
            return "identical JSON, resourceVersion " + resourceVersion(demo) + "; no ARP reply for " + OTHER_IP;
        });
    }
}
