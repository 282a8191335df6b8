package dev.metallbj.controller.webhook.certificate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConversionOwnersTest {
    private static final String APPLIER = """
            - {manager: helm, operation: Apply, fieldsType: FieldsV1, fieldsV1: {"f:spec": {"f:conversion": {"f:strategy": {}}, "f:group": {}}}}
            - {manager: kube-apiserver, operation: Update, subresource: status, fieldsType: FieldsV1, fieldsV1: {"f:status": {"f:conditions": {}}}}
            """;

    @Test
    void removesTheConversionFromUpdateManagers() {
        List<Map<String, Object>> managers = managers(APPLIER + """
                - {manager: controller, operation: Update, fieldsType: FieldsV1, fieldsV1: {"f:spec": {"f:conversion": {"f:webhook": {}}}}}
                - {manager: kubectl, operation: Update, fieldsType: FieldsV1, fieldsV1: {"f:spec": {"f:conversion": {".": {}}, "f:scope": {}}}}
                - {manager: x, operation: Update, fieldsType: FieldsV1, fieldsV1: {"f:metadata": {"f:labels": {}}, "f:spec": {"f:conversion": {}}}}
                """);
        assertEquals(managers(APPLIER + """
                        - {manager: kubectl, operation: Update, fieldsType: FieldsV1, fieldsV1: {"f:spec": {"f:scope": {}}}}
                        - {manager: x, operation: Update, fieldsType: FieldsV1, fieldsV1: {"f:metadata": {"f:labels": {}}}}
                        """), ConversionOwners.onlyAppliers(managers));
    }

    @Test
    void leavesCorrectManagedFieldsUnchanged() {
        List<Map<String, Object>> managers = managers(APPLIER);
        assertEquals(managers, ConversionOwners.onlyAppliers(managers));
    }

    @SuppressWarnings("unchecked")
    private static List<Map<String, Object>> managers(String yaml) {
        return new KubernetesSerialization().unmarshal("---\n" + yaml, List.class);
    }
}
