package dev.metallbj.lab.product;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.Lab;
import java.util.List;
import java.util.Map;

/** A UDP Service that requests one IP of each family. */
record DualStackService(String namespace, String name, IpAddress v4, IpAddress v6) {
    static final int PORT = 7;

    private static final String MANIFEST = """
            apiVersion: v1
            kind: Service
            metadata: {name: NAME, annotations: {metallb.io/loadBalancerIPs: "V4,V6"}}
            spec:
              type: LoadBalancer
              externalTrafficPolicy: POLICY
              allocateLoadBalancerNodePorts: false
              ipFamilyPolicy: RequireDualStack
              ipFamilies: [IPv4, IPv6]
              ports: [{name: echo, port: 7, protocol: UDP}]
            """;

    List<IpAddress> ips() {
        return List.of(v4, v6);
    }

    /** Creates the Service, without endpoints. */
    void create(Lab lab, String externalTrafficPolicy) {
        Map<String, String> values =
                Map.of("NAME", name, "V4", v4.toString(), "V6", v6.toString(), "POLICY", externalTrafficPolicy);
        lab.apiServer().manifests().applyText(MANIFEST, namespace, values);
    }
}
