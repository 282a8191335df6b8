package dev.metallbj.controller.webhook.certificate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Edits a CRD's {@code managedFields} so that only server-side apply managers own {@code spec.conversion}. An apply
 * keeps fields that another manager owns, such as a {@code caBundle} that the controller wrote. The API server would
 * then reject the CRD of {@code webhookMode: disabled} because of the leftover bundle. Pure.
 */
final class ConversionOwners {

    private static final String SPEC = "f:spec";
    private static final String CONVERSION = "f:conversion";

    private ConversionOwners() {}

    /**
     * Removes {@code spec.conversion} from the managers whose operation is {@code Update}.
     *
     * @param managers the entries of {@code managedFields}, as parsed JSON
     * @return the corrected entries, which equal the input if no change is needed
     */
    static List<Map<String, Object>> onlyAppliers(List<Map<String, Object>> managers) {
        List<Map<String, Object>> changed = new ArrayList<>();
        for (Map<String, Object> manager : managers) {
            if ("Update".equals(manager.get("operation"))
                    && manager.get("fieldsV1") instanceof Map<?, ?> fields
                    && fields.get(SPEC) instanceof Map<?, ?> spec
                    && spec.containsKey(CONVERSION)) {
                // Drop empty maps, because an empty map claims the whole field.
                Map<Object, Object> others = without(fields, SPEC);
                Map<Object, Object> otherSpec = without(spec, CONVERSION);
                if (!otherSpec.isEmpty()) {
                    others.put(SPEC, otherSpec);
                }
                if (!others.isEmpty()) {
                    Map<String, Object> rest = new HashMap<>(manager);
                    rest.put("fieldsV1", others);
                    changed.add(rest);
                }
            } else {
                changed.add(manager);
            }
        }
        return changed;
    }

    private static Map<Object, Object> without(Map<?, ?> map, String key) {
        Map<Object, Object> rest = new HashMap<>(map);
        rest.remove(key);
        return rest;
    }
}
