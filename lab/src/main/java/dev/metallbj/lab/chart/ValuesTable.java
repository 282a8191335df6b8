package dev.metallbj.lab.chart;

import java.util.Map;
import java.util.Optional;

/** Generates the chart's README, with a table of every key, its default and its description. */
final class ValuesTable {
    private final ValuesSchema schema;
    private final Map<String, Object> defaults;

    /** Creates the generator. {@code defaults} is the content of {@code values.yaml}. */
    ValuesTable(ValuesSchema schema, Map<String, Object> defaults) {
        this.schema = schema;
        this.defaults = defaults;
    }

    String markdown() {
        StringBuilder text = new StringBuilder("""
                # metallb Helm chart

                This chart installs the metallb-java controller, speaker and CRDs. The image is not published in a
                public registry, so build and push it first. Then run these commands from the repository root:

                ```sh
                echo 'image: {repository: registry.example/you/metallb-java}' >> values.yaml
                helm install metallb helm/metallb -n metallb-system -f values.yaml --create-namespace --wait
                ```

                For the full procedure, see `docs/installation/install.md` in the repository.

                ## Compatibility and validation

                - The chart accepts every key of MetalLB's charts 0.13 to 0.16. A complete copy of their `values.yaml`
                  works unchanged.
                - A key with no value, such as a section whose contents are commented out, uses its default. The
                  exception is `controller.securityContext`, which is then empty.
                - A value of the wrong type is rejected, and the error shows its path.
                - Helm also fails for values with which a component cannot start, such as a memory limit below 64Mi or
                  two listeners on one port. The components check `extraArgs` and the TLS settings when they start.
                - Unknown keys have no effect. The notes that Helm prints after an installation list them, together
                  with any [ignored values](#ignored-values) for FRR or BGP that you set.

                ## Values

                `make chart` generates this page. To change the tables, edit `values.schema.json` and `values.yaml`.

                | Key | Type | Default | Description |
                |---|---|---|---|
                """);
        schema.keys().forEach((path, key) -> {
            if (key.effect() == ValuesSchema.Effect.USED) {
                String shown = lookUp(path)
                        .map(value -> "`" + ChartFiles.json(value) + "`")
                        .orElse("");
                text.append(row(path, key, shown));
            }
        });
        text.append("""

                ## Ignored values

                The chart accepts these keys for compatibility with existing values files.

                | Key | Reason |
                |---|---|
                """);
        schema.keys().forEach((path, key) -> {
            if (key.effect() == ValuesSchema.Effect.NONE || key.effect() == ValuesSchema.Effect.GONE) {
                text.append("| `")
                        .append(path)
                        .append("` | ")
                        .append(key.description())
                        .append(" |\n");
            }
        });
        return text.toString();
    }

    private static String row(String path, ValuesSchema.Key key, String shown) {
        return "| `" + path + "` | " + key.type() + " | " + shown.replace("|", "\\|") + " | "
                + key.description().replace("|", "\\|") + " |\n";
    }

    private Optional<Object> lookUp(String path) {
        Object value = defaults;
        for (String part : path.split("\\.")) {
            if (!(value instanceof Map<?, ?> map) || !map.containsKey(part)) {
                return Optional.empty();
            }
            value = map.get(part);
        }
        return Optional.ofNullable(value);
    }
}
