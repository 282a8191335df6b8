package dev.metallbj.speaker.bgp.successor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodPlacementTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final String METADATA = "metadata: {name: worker, labels: {rack: a, slots: '4'}}";

    @ParameterizedTest
    @CsvSource({"rack: a, true", "rack: b, false", "edge: a, false"})
    void everyLabelOfTheNodeSelectorMustMatch(String selector, boolean allowed) {
        assertEquals(allowed, allows("nodeSelector: {" + selector + "}", ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {matchExpressions: [{key: rack, operator: In, values: [a, b]}]}       | true
            {matchExpressions: [{key: rack, operator: NotIn, values: [a]}]}       | false
            {matchExpressions: [{key: edge, operator: NotIn, values: [a]}]}       | true
            {matchExpressions: [{key: edge, operator: Exists}]}                   | false
            {matchExpressions: [{key: edge, operator: DoesNotExist}]}             | true
            {matchExpressions: [{key: slots, operator: Gt, values: ['3']}]}       | true
            {matchExpressions: [{key: slots, operator: Lt, values: ['3']}]}       | false
            {matchExpressions: [{key: rack, operator: Gt, values: ['3']}]}        | false
            {matchFields: [{key: metadata.name, operator: In, values: [other]}]}  | false
            {}                                                                    | false
            {}, {matchFields: [{key: metadata.name, operator: In, values: [worker]}]} | true
            """)
    void oneTermOfTheRequiredAffinityMustMatch(String terms, boolean allowed) {
        String required = "{requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [" + terms + "]}}";
        assertEquals(allowed, allows("affinity: {nodeAffinity: " + required + "}", ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            key: gpu, effect: NoSchedule                              | key: other, operator: Exists                  | false
            key: gpu, effect: PreferNoSchedule                        | key: other, operator: Exists                  | true
            key: node.kubernetes.io/disk-pressure, effect: NoSchedule | key: other, operator: Exists                  | true
            key: gpu, effect: NoExecute                               | operator: Exists                              | true
            key: gpu, effect: NoExecute                               | key: gpu, operator: Exists, effect: NoSchedule | false
            key: gpu, value: a, effect: NoSchedule                    | key: gpu, value: a                            | true
            key: gpu, value: a, effect: NoSchedule                    | key: gpu, value: b                            | false
            """)
    void everyTaintMustBeTolerated(String taint, String toleration, boolean allowed) {
        assertEquals(allowed, allows("tolerations: [{" + toleration + "}]", "{" + taint + "}"));
    }

    private static boolean allows(String podSpec, String taints) {
        return PodPlacement.allows(
                YAML.unmarshal(podSpec, JsonNode.class),
                YAML.unmarshal(METADATA + "\nspec: {taints: [" + taints + "]}", JsonNode.class));
    }
}
