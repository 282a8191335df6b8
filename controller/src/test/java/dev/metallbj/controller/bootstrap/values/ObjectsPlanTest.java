package dev.metallbj.controller.bootstrap.values;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.bootstrap.values.ObjectsPlan.Candidate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An object is written as {@code name=content}. A number range is a pool in 192.0.2.0/24, and anything else is an
 * advertisement for the pools that it lists. A stored object can end in {@code @manifest} if only a manifest defines
 * it, in {@code @both}, or in {@code @copy} if it has only the label, like a copy or a restored backup.
 */
class ObjectsPlanTest {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # Stored             | Values                  | Plan
            a=0-9 ad=a           | a=0-9 ad=a              | ''
            ''                   | a=0-9 ad=a              | add a, add ad
            a=0-9@manifest       | a=0-9                   | change a
            a=0-9@copy           | a=0-9                   | change a
            a=0-9 b=10-19@copy   | a=0-9                   | ''
            a=0-9 b=10-19 ad=b   | a=0-9                   | prune ad, prune b
            a=0-9                | a=a                     | add a, prune a
            a=0-9 ad=a           | b=0-9 ad=b              | displace a, change b, change ad
            a=0-9                | a=0-4 b=5-9             | displace a, change b, change a
            a=0-4 b=5-9          | a=5-9 b=0-4             | displace a, displace b, change a, change b
            a=0-9                | a=0-4                   | change a
            a=0-9@both b=10-19   | b=10-19                 | release a
            a=0-9@both           | b=0-4 c=5-9             | displace a, change b, change c
            a=0-9@manifest       | b=10-19                 | add b
            """)
    void validValuesAreApplied(String stored, String values, String plan) {
        assertEquals(plan, plan(stored, values));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # Stored             | Values                  | Plan
            a=0-9                | b=9-0                   | reject b
            a=0-9                | a=9-0                   | reject a
            a=0-9 ad=a           | a=0-9 new=a+a           | reject new
            a=0-9 ad=a           | b=0-9 ad=b+b            | reject ad
            a=0-9 ad=a           | b=9-0 ad=b              | reject b
            a=0-9                | a=0-4 b=9-5             | reject b
            a=0-9                | b=0-4 c=4-9             | reject c
            z=0-9                | a=5-19 z=0-9            | reject a
            a=0-9@manifest       | b=0-9                   | reject b
            a=0-9@copy           | b=0-9                   | reject b
            a=0-9@copy           | a=0-19                  | reject a
            a=0-9@manifest       | a=20-29                 | reject a
            a=0-9@manifest       | a=0-4 b=5-9             | reject a
            z=0-9@manifest       | a=5-19 z=0-9            | reject a
            a=0-9@copy ad=a@copy | a=0-9 ad=b              | reject ad
            a=0-9@both           | b=5-19                  | reject b
            a=0-9 ad=a           | a=0-19 b=9-0 c=20-29    | reject b, add a, add c
            """)
    void anInvalidObjectLeavesOnlyAdditions(String stored, String values, String plan) {
        assertEquals(plan, plan(stored, values));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # Stored             | Values                  | Pools
            a=0-9                | b=0-9                   | [b]
            a=0-9@both           | b=0-4 c=5-9             | [b, c]
            a=0-9@manifest       | a=20-29                 | []
            a=5-9@manifest       | b=0-9 c=10-19           | [c]
            ''                   | b=0-9 c=19-10           | [b]
            """)
    void servicesWaitOnlyForPoolsThatCanBeCreated(String stored, String values, String pools) {
        List<DesiredObject> desired = objects(values)
                .map(object -> new DesiredObject(object.name(), object.json()))
                .toList();
        ValuesScope scope = ValuesScope.of(desired, objects(stored).toList());
        assertEquals(pools, scope.pools().stream().map(Pool::name).toList().toString());
    }

    private static String plan(String stored, String values) {
        List<Candidate> candidates = objects(values)
                .map(object -> new Candidate(new DesiredObject(object.name(), object.json()), object.content()))
                .toList();
        ObjectsPlan plan = ObjectsPlan.of(candidates, List.of(), objects(stored).toList());
        List<String> steps = new ArrayList<>();
        plan.rejections().forEach(one -> steps.add("reject " + one.name().name()));
        plan.additions().forEach(one -> steps.add("add " + one.name().name()));
        plan.displaced().forEach(one -> steps.add("displace " + one.name().name()));
        plan.changes().forEach(one -> steps.add("change " + one.name().name()));
        plan.obsolete().forEach(one -> steps.add("prune " + one.name().name()));
        plan.released().forEach(one -> steps.add("release " + one.name().name()));
        return String.join(", ", steps);
    }

    private static Stream<StoredObject> objects(String text) {
        return Stream.of(text.split(" +")).filter(one -> !one.isEmpty()).map(ObjectsPlanTest::object);
    }

    private static StoredObject object(String text) {
        String[] parts = text.split("[=@]", -1);
        ObjectNode object = MAPPER.createObjectNode();
        ObjectNode metadata = object.putObject("metadata").put("name", parts[0]);
        if (!text.endsWith("@manifest")) {
            metadata.putObject("labels").put(ValuesDocument.LABEL, "true");
        }
        if (!text.contains("@") || text.endsWith("@both")) {
            metadata.withArrayProperty("managedFields").add(appliedBy(ObjectsApi.FIELD_MANAGER));
        }
        if (text.endsWith("@manifest") || text.endsWith("@both")) {
            metadata.withArrayProperty("managedFields").add(appliedBy("kubectl"));
        }
        if (Character.isDigit(parts[1].charAt(0))) {
            object.putObject("spec").putArray("addresses").add(parts[1].replaceAll("\\d+", "192.0.2.$0"));
            return StoredObject.of(ObjectKind.POOL, object);
        }
        Stream.of(parts[1].split("\\+")).forEach(object.putObject("spec").putArray("ipAddressPools")::add);
        return StoredObject.of(ObjectKind.ADVERTISEMENT, object);
    }

    private static JsonNode appliedBy(String manager) {
        return MAPPER.valueToTree(Map.of("manager", manager, "operation", "Apply"));
    }
}
