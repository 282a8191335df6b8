package dev.metallbj.lab.doctor;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.AnnouncementCounter;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.network.AddressPlan;
import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.node.ServiceEndpoint;
import dev.metallbj.lab.page.ClientNetwork;
import dev.metallbj.lab.probe.ClientHost;
import dev.metallbj.lab.product.ProductFixture;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.router.BgpManifests;
import dev.metallbj.lab.router.Bird;
import dev.metallbj.lab.run.Await;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.LoadBalancerIngressBuilder;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.PodIP;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A three-node cluster in which faults are caused. The components run with the roles from {@code deploy/}, and the test
 * acts as the kubelet. Not thread-safe.
 *
 * <p>The Services that faults affect get their IPs from the pool {@code main}. One more Service, {@link #BYSTANDER},
 * has the only IP of the pool {@code lan}. Each pool has an L2Advertisement of the same name.
 */
final class FaultCluster extends ProductFixture {
    static final String NAMESPACE = "metallb-system";
    static final String BYSTANDER = "bystander";
    static final String BYSTANDER_IP = "198.51.100.200";
    static final String MAIN_ADDRESSES = "addresses: [192.0.2.0/24, 203.0.113.0/26]";

    private static final Pattern RBAC_OBJECT =
            Pattern.compile("(?m)^kind: ((Cluster)?Role(Binding)?|ServiceAccount|Secret)$");

    /** A webhook without rules. The API server never calls it, but the controller maintains its CA bundle. */
    private static final String WEBHOOK = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingWebhookConfiguration
            metadata: {name: metallb-webhook-configuration}
            webhooks:
            - name: ipaddresspoolvalidationwebhook.metallb.io
              admissionReviewVersions: [v1]
              sideEffects: None
              clientConfig: {service: {name: metallb-webhook-service, namespace: metallb-system}}
            """;

    final Lab lab;
    final BgpManifests manifests;
    final List<String> services;

    private final Map<String, LabNode> machinelessNodes = new HashMap<>();
    private Optional<Namespace> intruder = Optional.empty();
    private Optional<ClientNetwork> clientNetwork = Optional.empty();
    private Optional<ScheduledExecutorService> serviceLb = Optional.empty();
    private Optional<Bird> router = Optional.empty();

    private FaultCluster(Lab lab, int serviceCount) {
        super(lab);
        this.lab = lab;
        this.manifests = new BgpManifests(lab);
        this.services =
                IntStream.range(0, serviceCount).mapToObj(i -> "web-" + i).toList();
        installRoles();
        apply(WEBHOOK);
        restoreConfiguration();
        createService(BYSTANDER, Map.of("metallb.io/address-pool", "lan"), "SingleStack");
        lab.endpoints().setReady("default", BYSTANDER, lab.nodes());
        recreateServices(Map.of());
        runPodsOn("node-a", "node-b", "node-c");
        startController("--webhook-mode=enabled", "--processors=amd64", "--deployment=metallb-controller");
        lab.nodes().forEach(this::startSpeaker);
        awaitReady();
        ageSpeakerPods();
    }

    /** Starts a cluster with this many Services in the pool {@code main}. */
    static FaultCluster start(int serviceCount) {
        Lab lab = Lab.builder()
                .crds(ProjectFiles.get("crds/manifests"))
                .namespace(NAMESPACE)
                .leastPrivilege()
                .withoutDataPath()
                .nodeLabel("kubernetes.io/arch", "amd64")
                .start();
        try {
            return new FaultCluster(lab, serviceCount);
        } catch (RuntimeException | Error e) {
            lab.close();
            throw e;
        }
    }

    LabNode node(String name) {
        return lab.node(name);
    }

    Namespace network(String node) {
        return node(node).host().namespace();
    }

    void apply(String yaml) {
        lab.apiServer().manifests().applyText(yaml, NAMESPACE, Map.of());
    }

    void restoreConfiguration() {
        manifests.apply("IPAddressPool", "main", MAIN_ADDRESSES);
        manifests.apply("IPAddressPool", "lan", "addresses: [" + BYSTANDER_IP + "/32], autoAssign: false");
        manifests.apply("L2Advertisement", "lan", "ipAddressPools: [lan]");
        advertise("");
    }

    /** Replaces the L2Advertisement {@code main} with one that has these additional fields. */
    void advertise(String fields) {
        manifests.apply("L2Advertisement", "main", "ipAddressPools: [main], " + fields);
    }

    /** Restricts the L2Advertisement {@code main} to one node. */
    void advertiseFrom(String node) {
        advertise("nodeSelectors: [{matchLabels: {kubernetes.io/hostname: " + node + "}}]");
    }

    /** Deletes the Services and creates them with these annotations. Their EndpointSlices remain. */
    void recreateServices(Map<String, String> annotations) {
        recreateServices(annotations, "SingleStack");
    }

    void recreateServices(Map<String, String> annotations, String ipFamilyPolicy) {
        forEachService(name -> {
            deleteService(name);
            createService(name, annotations, ipFamilyPolicy);
        });
    }

    /**
     * Like {@link #recreateServices}, but waits until the speakers have withdrawn every IP in between. Otherwise a busy
     * speaker may process a deletion together with the next assignment of that IP, and keep announcing it.
     */
    void reannounceServices() {
        forEachService(this::deleteService);
        // Only the bystander remains, unless another fault keeps a speaker from seeing the deletions.
        var _ = Await.until(Fault.DEFAULT_TIMEOUT, () -> AnnouncementCounter.count(speakers()) <= 1);
        forEachService(name -> createService(name, Map.of(), "SingleStack"));
    }

    void deleteService(String name) {
        lab.kubernetes().services().inNamespace("default").withName(name).delete();
    }

    private void createService(String name, Map<String, String> annotations, String ipFamilyPolicy) {
        lab.kubernetes()
                .resource(new ServiceBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withName(name)
                        .withAnnotations(annotations)
                        .endMetadata()
                        .withNewSpec()
                        .withType("LoadBalancer")
                        .withIpFamilyPolicy(ipFamilyPolicy)
                        .withAllocateLoadBalancerNodePorts(false)
                        .addNewPort()
                        .withPort(80)
                        .endPort()
                        .endSpec()
                        .build())
                .create();
    }

    /** Sets an annotation on every Service, or removes it if the value is empty. */
    void annotateServices(String key, String value) {
        patchServices("{\"metadata\": {\"annotations\": {\"%s\": %s}}}"
                .formatted(key, value.isEmpty() ? "null" : '"' + value + '"'));
    }

    void setTrafficPolicy(String policy) {
        patchServices("{\"spec\": {\"externalTrafficPolicy\": \"" + policy + "\"}}");
    }

    private void patchServices(String patch) {
        forEachService(name -> lab.kubernetes()
                .services()
                .inNamespace("default")
                .withName(name)
                .patch(PatchContext.of(PatchType.JSON_MERGE), patch));
    }

    /** Gives every Service one ready endpoint on each of these nodes, and no others. */
    void runPodsOn(String... nodes) {
        List<LabNode> hosts = Stream.of(nodes).map(this::node).toList();
        forEachService(name -> lab.endpoints().setReady("default", name, hosts));
    }

    /** Gives every Service one endpoint that is not ready, and no others. */
    void failReadinessProbes() {
        forEachService(name -> lab.endpoints().set("default", name, List.of(ServiceEndpoint.notReady(node("node-a")))));
    }

    /** Removes the ports from the EndpointSlices, as Kubernetes does if no container has a named targetPort. */
    void removeEndpointPorts() {
        forEachService(name -> lab.kubernetes()
                .discovery()
                .v1()
                .endpointSlices()
                .inNamespace("default")
                .withName(name + "-lab")
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"ports\": null}"));
    }

    /** Gives every Service the endpoint of a Cilium Ingress: one placeholder without a node, with one unnamed port. */
    void usePlaceholderEndpoints() {
        forEachService(name -> lab.kubernetes()
                .discovery()
                .v1()
                .endpointSlices()
                .inNamespace("default")
                .withName(name + "-lab")
                .patch(PatchContext.of(PatchType.JSON_MERGE), """
                        {"ports": [{"port": 9999}], "endpoints": [{"addresses": ["192.0.2.192"], "conditions": {"ready": true}}]}
                        """));
    }

    /** Gives every Service these TCP ports. */
    void setPorts(int... ports) {
        patchServices(IntStream.of(ports)
                .mapToObj(port -> "{\"name\": \"p%1$d\", \"port\": %1$d}".formatted(port))
                .collect(Collectors.joining(",", "{\"spec\": {\"ports\": [", "]}}")));
    }

    /** Adds the slices that Kubernetes creates for a dual-stack Service whose Pods have only IPv4 addresses. */
    void addEmptyIpv6Slices() {
        forEachService(name -> apply("""
                apiVersion: discovery.k8s.io/v1
                kind: EndpointSlice
                metadata: {name: NAME-ipv6, namespace: default, labels: {kubernetes.io/service-name: NAME}}
                addressType: IPv6
                """.replace("NAME", name)));
    }

    void removeIpv6Slices() {
        var slices = lab.kubernetes().discovery().v1().endpointSlices().inNamespace("default");
        forEachService(name -> slices.withName(name + "-ipv6").delete());
    }

    /** Disables or enables IPv6 on every node's interface. */
    void setIpv6(boolean isEnabled) {
        for (LabNode node : lab.nodes()) {
            network(node.name()).sysctl("ipv6/conf/eth0/disable_ipv6", isEnabled ? "0" : "1");
            if (isEnabled) {
                network(node.name()).ip("addr", "replace", node.addresses().v6() + "/64", "dev", "eth0", "nodad");
            }
        }
    }

    /** Makes every node an IPv6 router, as a network plugin does, or an ordinary host. */
    void setIpv6Forwarding(boolean isEnabled) {
        lab.nodes().forEach(node -> network(node.name()).sysctl("ipv6/conf/eth0/forwarding", isEnabled ? "1" : "0"));
    }

    /** Keeps writing the nodes' addresses to the status of every Service, as k3s's ServiceLB does. */
    void startServiceLb() {
        List<LoadBalancerIngress> ingress = lab.nodes().stream()
                .map(node -> new LoadBalancerIngressBuilder()
                        .withIp(node.addresses().v4())
                        .build())
                .toList();
        String patch = lab.kubernetes()
                .getKubernetesSerialization()
                .asJson(Map.of("status", Map.of("loadBalancer", Map.of("ingress", ingress))));
        ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
        serviceLb = Optional.of(writer);
        var _ = writer.scheduleWithFixedDelay(
                () -> forEachService(name -> lab.kubernetes()
                        .services()
                        .inNamespace("default")
                        .withName(name)
                        .subresource("status")
                        .patch(PatchContext.of(PatchType.JSON_MERGE), patch)),
                0,
                200,
                TimeUnit.MILLISECONDS);
    }

    void stopServiceLb() {
        serviceLb.ifPresent(ScheduledExecutorService::close);
        serviceLb = Optional.empty();
    }

    /** Sets the InternalIP of a Node, and the IP of its speaker Pod, which uses the host network. */
    void setNodeIp(String name, String ip) {
        List<String> ips = List.of(ip, node(name).addresses().v6());
        lab.kubernetes().nodes().withName(name).editStatus(node -> {
            node.getStatus()
                    .setAddresses(ips.stream()
                            .map(each -> new NodeAddress(each, "InternalIP"))
                            .toList());
            return node;
        });
        lab.kubernetes()
                .pods()
                .inNamespace(NAMESPACE)
                .withName(node(name).speakerPod())
                .editStatus(pod -> new PodBuilder(pod)
                        .editStatus()
                        .withPodIP(ip)
                        .withPodIPs(ips.stream().map(PodIP::new).toList())
                        .endStatus()
                        .build());
    }

    /** Replaces all speakers with ones that use the same address, which each node has on an interface of its own. */
    void useSameNodeIp(String ip) {
        for (LabNode node : lab.nodes()) {
            network(node.name()).ip("addr", "add", ip + "/32", "dev", "lo");
            startSpeaker(node.name(), Map.of("METALLB_ML_BIND_ADDR", ip));
            setNodeIp(node.name(), ip);
        }
        speakers().forEach(speaker -> speaker.awaitReady(STARTUP_TIMEOUT));
        ageSpeakerPods();
    }

    /** Replaces a node's taints. */
    void taint(String name, Taint... taints) {
        lab.kubernetes().nodes().withName(name).accept(node -> node.getSpec().setTaints(List.of(taints)));
    }

    private void forEachService(Consumer<String> action) {
        services.parallelStream().forEach(action);
    }

    /** Replaces a node's speaker Pod as the DaemonSet controller does, and waits until the new one is ready. */
    void restartSpeaker(String name, Map<String, String> environment) {
        startSpeaker(name, environment).awaitReady(STARTUP_TIMEOUT);
        setSpeakerReady(node(name), true, Instant.now());
    }

    /** Replaces a node's speaker Pod with one that is not ready yet. */
    ComponentProcess startSpeaker(String name, Map<String, String> environment) {
        LabNode node = node(name);
        node.terminateSpeakerPod(NAMESPACE);
        forgetSpeaker(node).ifPresent(ComponentProcess::stop);
        ComponentProcess speaker = startSpeaker(node, environment);
        node.setKubeletRunning(true);
        setSpeakerReady(node, false, Instant.now());
        return speaker;
    }

    /** Restarts the speakers one at a time, starting with node-c. */
    void rollSpeakers() {
        lab.nodes().reversed().forEach(node -> restartSpeaker(node.name(), Map.of()));
    }

    /** Kills a speaker, and sets the Pod status that the kubelet reports after repeated crashes. */
    void crashSpeaker(String name) {
        killSpeaker(
                name,
                new ContainerStateBuilder()
                        .withNewWaiting("back-off 40s restarting failed container", "CrashLoopBackOff")
                        .build());
    }

    /** Kills a speaker, and sets the Pod status that the kubelet reports when it has exceeded its memory limit. */
    void oomKillSpeaker(String name) {
        killSpeaker(
                name,
                new ContainerStateBuilder()
                        .withNewTerminated()
                        .withExitCode(137)
                        .withReason("OOMKilled")
                        .endTerminated()
                        .build());
    }

    /** Starts new speakers on all nodes at once, and waits until they are ready. */
    void restartAllSpeakers() {
        lab.nodes().forEach(node -> startSpeaker(node.name(), Map.of()));
        speakers().forEach(speaker -> speaker.awaitReady(STARTUP_TIMEOUT));
        lab.nodes().forEach(node -> setSpeakerReady(node, true, Instant.now()));
    }

    private void killSpeaker(String name, ContainerState state) {
        LabNode node = node(name);
        node.setKubeletRunning(false); // Its report of a restart would replace the state.
        forgetSpeaker(node).ifPresent(ComponentProcess::kill);
        setSpeakerReady(node, false, Instant.now());
        lab.kubernetes()
                .pods()
                .inNamespace(NAMESPACE)
                .withName(node.speakerPod())
                .editStatus(pod -> new PodBuilder(pod)
                        .editStatus()
                        .addNewContainerStatus()
                        .withName("speaker")
                        .withImage(pod.getSpec().getContainers().getFirst().getImage())
                        .withImageID("")
                        .withReady(false)
                        .withRestartCount(3)
                        .withState(state)
                        .endContainerStatus()
                        .endStatus()
                        .build());
    }

    /** Sets the conditions of a Node and its speaker Pod as Kubernetes does when the kubelet stops or returns. */
    void setKubeletReporting(String name, boolean isReporting) {
        node(name).setCondition("Ready", isReporting ? "True" : "Unknown");
        setSpeakerReady(node(name), isReporting, Instant.now());
    }

    /** Makes all speaker Pods ready since an hour ago, because the checks give new Pods a grace period. */
    void ageSpeakerPods() {
        Stream.concat(nodesWithSpeaker().stream(), machinelessNodes.values().stream())
                .forEach(node -> setSpeakerReady(node, true, Instant.now().minus(Duration.ofHours(1))));
    }

    private void setSpeakerReady(LabNode node, boolean ready, Instant since) {
        var pod = lab.kubernetes().pods().inNamespace(NAMESPACE).withName(node.speakerPod());
        if (pod.get() == null) {
            return;
        }
        pod.editStatus(current -> new PodBuilder(current)
                .editStatus()
                .withConditions(new PodConditionBuilder()
                        .withType("Ready")
                        .withStatus(ready ? "True" : "False")
                        .withLastTransitionTime(
                                since.truncatedTo(ChronoUnit.SECONDS).toString())
                        .build())
                .endStatus()
                .build());
    }

    /** Registers a Node that exists only in the API, for hardware and versions that the lab does not have. */
    LabNode addMachinelessNode(String name, int addressIndex, String architecture) {
        LabNode node = new LabNode(name, AddressPlan.node(addressIndex, 0), lab.kubernetes());
        node.register(Map.of("kubernetes.io/arch", architecture));
        machinelessNodes.put(name, node);
        return node;
    }

    void removeMachinelessNode(String name) {
        Optional.ofNullable(machinelessNodes.remove(name)).ifPresent(node -> {
            node.deleteSpeakerPod(NAMESPACE);
            node.unregister();
        });
    }

    /** Returns a host on the segment that is not part of the cluster. */
    Namespace intruder() {
        if (intruder.isEmpty()) {
            intruder = Optional.of(lab.segment().addClient("intruder", 1).namespace());
        }
        return intruder.orElseThrow();
    }

    /** Returns the nodes' second network. They are not attached to it at first. */
    ClientNetwork clientNetwork() {
        if (clientNetwork.isEmpty()) {
            clientNetwork = Optional.of(new ClientNetwork(lab));
        }
        return clientNetwork.orElseThrow();
    }

    /** Returns the client that is on the network of this IP. */
    ClientHost clientOf(String ip) {
        return ClientNetwork.contains(ip) ? clientNetwork().client() : lab.client();
    }

    /** Attaches the nodes to their second network, and gives the Services IPs in its subnet. */
    void moveServicesToClientNetwork() {
        clientNetwork().attach();
        manifests.apply("IPAddressPool", "main", "addresses: [" + ClientNetwork.POOL + "]");
        recreateServices(Map.of());
    }

    /** Reverses {@link #moveServicesToClientNetwork}. */
    void removeClientNetwork() {
        restoreConfiguration();
        recreateServices(Map.of());
        clientNetwork().detach();
    }

    ComponentProcess speaker(String name) {
        return speaker(node(name));
    }

    /** Returns a BIRD router in AS 64513. The first call starts it. */
    Bird router() {
        if (router.isEmpty()) {
            router = Optional.of(new Bird(lab, lab.segment().addClient("bird", 2)));
            router.orElseThrow().start();
        }
        return router.orElseThrow();
    }

    /** Returns the next hops that the router has for a prefix, or none if it has not been started. */
    Set<String> nextHops(String prefix) {
        return router.map(bird -> bird.nextHops(prefix)).orElse(Set.of());
    }

    /** Installs the roles and service accounts from {@code deploy/}, which also restores revoked permissions. */
    void installRoles() {
        try {
            apply(Stream.of(Files.readString(ProjectFiles.get("deploy/metallb.yaml"))
                            .split("(?m)^---$"))
                    .filter(document -> RBAC_OBJECT.matcher(document).find())
                    .collect(Collectors.joining("---")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Removes one verb on a resource from the controller's Role and ClusterRole. */
    void revoke(String verb, String resource) {
        Consumer<List<PolicyRule>> removeVerb = rules -> {
            for (PolicyRule rule : List.copyOf(rules)) {
                if (rule.getResources().contains(resource) && rule.getVerbs().contains(verb)) {
                    List<String> verbs = new ArrayList<>(rule.getVerbs());
                    verbs.remove(verb);
                    rule.setVerbs(verbs);
                }
            }
            rules.removeIf(rule -> rule.getVerbs().isEmpty());
        };
        var rbac = lab.kubernetes().rbac();
        rbac.roles().inNamespace(NAMESPACE).withName("metallb-controller").accept(r -> removeVerb.accept(r.getRules()));
        rbac.clusterRoles().withName("metallb:controller").accept(r -> removeVerb.accept(r.getRules()));
    }

    @Override
    public void close() {
        stopServiceLb();
        super.close();
    }
}
