package dev.metallbj.crd.bgp;

import dev.metallbj.config.Pool;
import dev.metallbj.config.bgp.BgpConfig;
import dev.metallbj.crd.ConfigParser;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.crd.MetallbResource;
import dev.metallbj.crd.ParsedConfig;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Holds the objects of a namespace and parses them repeatedly, as one speaker does. */
final class ParserFixture {
    static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();

    final Map<String, BgpObjects.PasswordSecret> secrets = new HashMap<>();
    final Map<String, String> nodeLabels = new HashMap<>(Map.of("rack", "a"));
    private final Map<String, MetallbResource> objects = new HashMap<>();
    private BgpConfig config = BgpConfig.EMPTY;

    ParserFixture() {
        apply(IPAddressPool.class, "main", "{addresses: [198.51.100.0/24]}");
    }

    /** Creates or replaces an object with this YAML spec. */
    void apply(Class<? extends MetallbResource> kind, String name, String spec) {
        String yaml = "apiVersion: v\nkind: %s\nmetadata: {name: %s}\nspec: %s\nstatus: {}"
                .formatted(kind.getSimpleName(), name, spec);
        put(SERIALIZATION.unmarshal(yaml, kind));
    }

    void put(MetallbResource object) {
        objects.put(object.describe(), object);
    }

    void delete(String kindAndName) {
        objects.remove(kindAndName);
    }

    ParsedBgp parse() {
        List<Pool> pools = ((ParsedConfig.Valid) ConfigParser.parse(all(IPAddressPool.class), List.of()))
                .config()
                .pools();
        ParsedBgp parsed = BgpParser.parse(
                new BgpObjects(
                        all(BGPPeer.class),
                        all(BGPAdvertisement.class),
                        all(Community.class),
                        all(BFDProfile.class),
                        secrets),
                pools,
                nodeLabels,
                config);
        config = parsed.config();
        return parsed;
    }

    private <T> List<T> all(Class<T> kind) {
        return objects.values().stream()
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }
}
