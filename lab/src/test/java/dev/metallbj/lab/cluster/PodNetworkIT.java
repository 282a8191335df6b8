package dev.metallbj.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.run.Run;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the Pod network without br_netfilter, which GitHub's runners and many workstations do not load. */
@NeedsLab
class PodNetworkIT {
    private static final int PORT = 80;
    private static final int TIMEOUT_MILLIS = 10_000;

    @ParameterizedTest
    @CsvSource({"ip, 198.18.0.10, /24", "ip6, 2001:db8:18::10, /64 nodad"})
    void aPodReachesAServiceWhoseEndpointIsOnTheSameNode(String family, String clusterIp, String prefix)
            throws IOException {
        try (Run run = Run.begin()) {
            NetworkSegment segment =
                    family.equals("ip") ? NetworkSegment.create(run) : NetworkSegment.createWithoutV4(run);
            Host host = segment.addNode("a", 0, List.of("eth0"));
            PodNetwork pods = PodNetwork.on(segment);
            pods.connect(segment, List.of(host));
            Namespace node = host.namespace();
            String gateway = pods.gateway(0);
            node.ipBatch(List.of("link add cni0 up type bridge", "addr add " + gateway + prefix + " dev cni0"));
            String clientIp = gateway + "1";
            String serverIp = gateway + "2";
            Namespace client = addPod(run, node, "client", clientIp + prefix, gateway);
            Namespace server = addPod(run, node, "server", serverIp + prefix, gateway);
            node.nft("""
                    table %1$s proxy {
                      chain services { type nat hook prerouting priority -100; %1$s daddr %2$s dnat to %3$s; }
                    }
                    """.formatted(family, clusterIp, serverIp));

            try (ServerSocket listener = server.call(() -> new ServerSocket(PORT))) {
                assertEquals(InetAddress.ofLiteral(gateway), sourceOfConnection(client, clusterIp, listener));
                assertEquals(InetAddress.ofLiteral(clientIp), sourceOfConnection(client, serverIp, listener));
            }
        }
    }

    /** Attaches a namespace to the node as the bridge CNI plugin does. */
    private static Namespace addPod(Run run, Namespace node, String name, String address, String gateway) {
        Namespace pod = NetworkSegment.createAdditional(run, name).namespace();
        node.ipBatch(List.of("link add " + name + " up master cni0 type veth peer name eth0 netns " + pod.name()));
        pod.ipBatch(
                List.of("addr add " + address + " dev eth0", "link set eth0 up", "route add default via " + gateway));
        return pod;
    }

    private static InetAddress sourceOfConnection(Namespace client, String ip, ServerSocket listener)
            throws IOException {
        listener.setSoTimeout(TIMEOUT_MILLIS);
        return client.call(() -> {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(ip, PORT), TIMEOUT_MILLIS);
                try (Socket accepted = listener.accept()) {
                    return accepted.getInetAddress();
                }
            }
        });
    }
}
