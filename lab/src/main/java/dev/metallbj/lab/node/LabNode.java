package dev.metallbj.lab.node;

import dev.metallbj.crd.bgp.ServiceBGPStatus;
import dev.metallbj.lab.network.AddressPlan;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.process.Child;
import dev.metallbj.lab.run.Await;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeConditionBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodIP;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfig;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * A lab node: a host on the segment and its API objects, which this class writes in place of a kubelet. Thread-safe.
 */
public final class LabNode {
    /** A kubelet lists its containers once a second. */
    private static final Duration CRASH_REPORT_DELAY = Duration.ofSeconds(1);

    private static final String LEASE_NAMESPACE = "kube-node-lease";
    private static final String GOSSIP_ADDRESS_VARIABLE = "METALLB_ML_BIND_ADDR";

    private final String name;
    private final AddressPlan.Addresses addresses;
    private final Optional<Host> host;
    private final KubernetesClient client;
    private volatile boolean hasKubelet = true;
    private volatile String speakerPodUid = "";

    /** Creates a node on a host. The client must be allowed to write Nodes and Pods. */
    public LabNode(Host host, KubernetesClient client) {
        this(host.name(), host.addresses(), Optional.of(host), client);
    }

    /** Creates a node without its own host, for which {@link #host} throws. */
    public LabNode(String name, AddressPlan.Addresses addresses, KubernetesClient client) {
        this(name, addresses, Optional.empty(), client);
    }

    private LabNode(String name, AddressPlan.Addresses addresses, Optional<Host> host, KubernetesClient client) {
        this.name = name;
        this.addresses = addresses;
        this.host = host;
        this.client = client;
    }

    /** Returns the name of both the host and the Node object. */
    public String name() {
        return name;
    }

    /** Returns the addresses of the first interface. */
    public AddressPlan.Addresses addresses() {
        return addresses;
    }

    /** Returns the node's host on the segment. */
    public Host host() {
        return host.orElseThrow(() -> new IllegalStateException(name + " does not have its own host"));
    }

    /** Creates a Ready Node object with the labels and addresses that a kubelet sets. */
    public void register(Map<String, String> labels) {
        client.nodes()
                .resource(new NodeBuilder()
                        .withNewMetadata()
                        .withName(name())
                        .addToLabels("kubernetes.io/hostname", name())
                        .addToLabels("kubernetes.io/os", "linux")
                        .addToLabels(labels)
                        .endMetadata()
                        .build())
                .create();
        // The API server taints a new node, and the lab has no controller that removes the taint.
        edit(node -> node.editOrNewSpec().withTaints().endSpec());
        editStatus(node -> {
            var status = node.editOrNewStatus();
            addresses.ips().forEach(ip -> status.addNewAddress(ip, "InternalIP"));
            return status.addNewAddress(name(), "Hostname").endStatus();
        });
        setCondition("Ready", "True");
    }

    /** Makes this the Node's only address, as a cloud controller would. */
    public void setInternalIp(String ip) {
        editStatus(node -> node.editOrNewStatus()
                .withAddresses()
                .addNewAddress(ip, "InternalIP")
                .endStatus());
    }

    /** Sets a label. */
    public void label(String key, String value) {
        edit(node -> node.editMetadata().addToLabels(key, value).endMetadata());
    }

    /** Removes a label. */
    public void unlabel(String key) {
        edit(node -> node.editMetadata().removeFromLabels(key).endMetadata());
    }

    /** Cordons or uncordons the node. */
    public void setUnschedulable(boolean unschedulable) {
        edit(node -> node.editOrNewSpec().withUnschedulable(unschedulable).endSpec());
    }

    /**
     * Sets a condition such as {@code Ready} or {@code NetworkUnavailable}.
     *
     * @param status {@code True}, {@code False} or {@code Unknown}
     */
    public void setCondition(String type, String status) {
        NodeCondition condition = new NodeConditionBuilder()
                .withType(type)
                .withStatus(status)
                .withReason("Lab")
                .withLastTransitionTime(
                        Instant.now().truncatedTo(ChronoUnit.SECONDS).toString())
                .build();
        editStatus(node -> {
            List<NodeCondition> conditions = new ArrayList<>(node.buildStatus().getConditions());
            conditions.removeIf(other -> other.getType().equals(type));
            conditions.add(condition);
            return node.editOrNewStatus().withConditions(conditions).endStatus();
        });
    }

    /** Returns the name of this node's speaker Pod. */
    public String speakerPod() {
        return "speaker-" + name();
    }

    /** Creates a running speaker Pod object, as the DaemonSet controller and the kubelet would. */
    public void addSpeakerPod(String namespace) {
        addSpeakerPod(namespace, Set.of());
    }

    /** Like {@link #addSpeakerPod(String)}. The kubelet sets the gossip address, unless it is one of these variables. */
    public void addSpeakerPod(String namespace, Set<String> setByUser) {
        EnvVarBuilder gossipAddress = new EnvVarBuilder().withName(GOSSIP_ADDRESS_VARIABLE);
        if (!setByUser.contains(GOSSIP_ADDRESS_VARIABLE)) {
            gossipAddress
                    .withNewValueFrom()
                    .withNewFieldRef("v1", "status.podIP")
                    .endValueFrom();
        }
        speakerPodUid = client.pods()
                .inNamespace(namespace)
                .resource(new PodBuilder()
                        .withNewMetadata()
                        .withName(speakerPod())
                        .addToLabels("app", "metallb")
                        .addToLabels("app.kubernetes.io/name", "metallb")
                        .addToLabels("component", "speaker")
                        .addToLabels("app.kubernetes.io/component", "speaker")
                        .endMetadata()
                        .withNewSpec()
                        .withNodeName(name())
                        .withHostNetwork(true)
                        .addNewContainer()
                        .withName("speaker")
                        .withImage("metallb-java/speaker")
                        .withEnv(gossipAddress.build())
                        .endContainer()
                        .endSpec()
                        .build())
                .create()
                .getMetadata()
                .getUid();
        client.pods()
                .inNamespace(namespace)
                .withName(speakerPod())
                .editStatus(pod -> new PodBuilder(pod)
                        .editOrNewStatus()
                        .withPhase("Running")
                        .withHostIP(addresses.ip())
                        .withPodIP(addresses.ip())
                        .withPodIPs(addresses.ips().stream().map(PodIP::new).toList())
                        .addNewCondition()
                        .withType("Ready")
                        .withStatus("True")
                        .endCondition()
                        .endStatus()
                        .build());
    }

    /**
     * Reports a container restart in the speaker Pod's status if the process crashes, as the kubelet would. The caller
     * starts the next process.
     */
    public void superviseSpeaker(String namespace, Child process) {
        String uid = speakerPodUid;
        process.onExit(code -> {
            if (code != 0 && hasKubelet) {
                Await.pause(CRASH_REPORT_DELAY);
                reportRestart(namespace, uid);
            }
        });
    }

    private void reportRestart(String namespace, String podUid) {
        String patch = """
                {"metadata": {"uid": "%s"}, "status": {"containerStatuses": [
                  {"name": "speaker", "restartCount": 1, "state": {"running": {}}}]}}
                """.formatted(podUid);
        try {
            client.pods()
                    .inNamespace(namespace)
                    .withName(speakerPod())
                    .subresource("status")
                    .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
        } catch (KubernetesClientException | IllegalStateException e) {
            // The Pod has been replaced, the API server is down, or the lab is closed.
        }
    }

    /** Writes the node's new address to the speaker Pod's status, as the kubelet does at its next sync of the Pod. */
    public void reportHostIp(String namespace, String ip) {
        String patch = """
                {"status": {"hostIP": "%1$s", "hostIPs": [{"ip": "%1$s"}]}}
                """.formatted(ip);
        client.pods()
                .inNamespace(namespace)
                .withName(speakerPod())
                .subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    }

    /** Sets whether a speaker's crash is reported. The kill-all scripts of k3s and RKE2 stop the kubelet first. */
    public void setKubeletRunning(boolean isRunning) {
        hasKubelet = isRunning;
    }

    /** Creates or renews the node's Lease, as a kubelet that renews it at this interval does. */
    public void renewLease(Duration interval) {
        client.leases()
                .resource(new LeaseBuilder()
                        .withNewMetadata()
                        .withNamespace(LEASE_NAMESPACE)
                        .withName(name())
                        .endMetadata()
                        .withNewSpec()
                        .withLeaseDurationSeconds(4 * (int) interval.toSeconds())
                        .withRenewTime(ZonedDateTime.now(ZoneOffset.UTC))
                        .endSpec()
                        .build())
                .serverSideApply();
    }

    /** Deletes the node's Lease. */
    public void deleteLease() {
        client.leases().inNamespace(LEASE_NAMESPACE).withName(name()).delete();
    }

    /** Deletes the speaker Pod without a grace period, and its BGP statuses, because the lab has no garbage collector. */
    public void deleteSpeakerPod(String namespace) {
        client.pods()
                .inNamespace(namespace)
                .withName(speakerPod())
                .withGracePeriod(0)
                .delete();
        // A busy API server needs more than the default 10 s for a thousand statuses.
        RequestConfig patient = new RequestConfigBuilder(
                        client.getConfiguration().getRequestConfig())
                .withRequestTimeout(60_000)
                .build();
        client.newClient(patient)
                .adapt(KubernetesClient.class)
                .resources(ServiceBGPStatus.class)
                .inNamespace(namespace)
                .withLabel(ServiceBGPStatus.NODE_LABEL, name())
                .delete();
    }

    /**
     * Starts terminating the speaker Pod, as in a rolling update. It keeps its {@code deletionTimestamp} until
     * {@link #deleteSpeakerPod}, because no kubelet confirms the termination.
     */
    public void terminateSpeakerPod(String namespace) {
        client.pods().inNamespace(namespace).withName(speakerPod()).delete();
    }

    /** Deletes the Node object. */
    public void unregister() {
        client.nodes().withName(name()).delete();
    }

    private void edit(UnaryOperator<NodeBuilder> change) {
        client.nodes()
                .withName(name())
                .edit(node -> change.apply(new NodeBuilder(node)).build());
    }

    private void editStatus(UnaryOperator<NodeBuilder> change) {
        client.nodes()
                .withName(name())
                .editStatus(node -> change.apply(new NodeBuilder(node)).build());
    }

    @Override
    public String toString() {
        return "node " + name();
    }
}
