package dev.metallbj.lab.bench;

import dev.metallbj.lab.Lab;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Services with large labels. Updating them leaves as much garbage in seconds as a real cluster does in months. */
final class LargeServices {
    private static final String NAMESPACE = "default";
    private static final int SERVICES = 40;
    private static final int LABELS = 250;

    private static final String MANIFEST = """
            apiVersion: v1
            kind: Service
            metadata: {name: NAME}
            spec: {type: LoadBalancer, allocateLoadBalancerNodePorts: false, ports: [{port: 80}]}
            """;

    private LargeServices() {}

    /** Creates the Services with the labels of round 0. */
    static void create(Lab lab) {
        for (int i = 0; i < SERVICES; i++) {
            lab.apiServer().manifests().applyText(MANIFEST, NAMESPACE, Map.of("NAME", name(i)));
        }
        update(lab, 0);
    }

    /** Replaces all label values with those of this round. */
    static void update(Lab lab, int round) {
        for (int i = 0; i < SERVICES; i++) {
            String value = round + "-" + i + "x".repeat(50);
            String labels = IntStream.range(0, LABELS)
                    .mapToObj(label -> "\"label-" + label + "\": \"" + value + label + "\"")
                    .collect(Collectors.joining(","));
            // This also clears the managed fields, which would take most of the API server's time.
            String patch = "{\"metadata\": {\"managedFields\": [{}], \"labels\": {" + labels + "}}}";
            lab.kubernetes()
                    .services()
                    .inNamespace(NAMESPACE)
                    .withName(name(i))
                    .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
        }
    }

    private static String name(int number) {
        return "large-" + number;
    }
}
