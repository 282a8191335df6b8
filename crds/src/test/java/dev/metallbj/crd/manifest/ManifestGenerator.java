package dev.metallbj.crd.manifest;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import dev.metallbj.crd.ConfigurationState;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.crd.L2Advertisement;
import dev.metallbj.crd.MetallbResource;
import dev.metallbj.crd.ServiceL2Status;
import dev.metallbj.crd.bgp.BFDProfile;
import dev.metallbj.crd.bgp.BGPAdvertisement;
import dev.metallbj.crd.bgp.BGPPeer;
import dev.metallbj.crd.bgp.BGPSessionState;
import dev.metallbj.crd.bgp.Community;
import dev.metallbj.crd.bgp.ServiceBGPStatus;
import io.fabric8.crdv2.generator.CRDGenerator;
import io.fabric8.crdv2.generator.CRDPostProcessor;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Generates the CRDs in {@code crds/manifests} from the classes in {@code dev.metallbj.crd}.
 *
 * <p>It is test code because neither component needs it. {@code make crds} runs it. The output depends only on the
 * classes.
 */
public final class ManifestGenerator {
    private static final List<Class<? extends MetallbResource>> KINDS = List.of(
            IPAddressPool.class,
            L2Advertisement.class,
            ServiceL2Status.class,
            ConfigurationState.class,
            BGPPeer.class,
            BGPAdvertisement.class,
            Community.class,
            BFDProfile.class,
            ServiceBGPStatus.class,
            BGPSessionState.class);

    private static final String HEADER =
            "# Generated from the Java classes in dev.metallbj.crd. Do not edit; `make crds` regenerates it.\n";

    private static final ObjectMapper YAML = new ObjectMapper(YAMLFactory.builder()
            .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
            .disable(YAMLGenerator.Feature.SPLIT_LINES)
            .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
            .build());

    private ManifestGenerator() {}

    /** Writes the CRDs to the directory in the first argument, and updates the reference page in the second. */
    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(arguments[0]);
        Files.createDirectories(directory);
        Map<String, String> files = generate();
        try (DirectoryStream<Path> present = Files.newDirectoryStream(directory, "*.yaml")) {
            for (Path file : present) {
                if (!files.containsKey(file.getFileName().toString())) {
                    Files.delete(file);
                }
            }
        }
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.writeString(directory.resolve(file.getKey()), file.getValue());
        }
        Path page = Path.of(arguments[1]);
        Files.writeString(page, ReferencePageGenerator.update(Files.readString(page), files));
        System.out.println("wrote " + files.size() + " manifests to " + directory + ", and the tables of " + page);
    }

    /** Returns the content of each file, sorted by file name. */
    static Map<String, String> generate() throws JsonProcessingException {
        Map<String, String> files = new TreeMap<>();
        for (Class<? extends MetallbResource> kind : KINDS) {
            ObjectNode manifest = YAML.valueToTree(fromClass(kind));
            CrdPostProcessor.complete(kind, manifest);
            add(manifest, files);
        }
        return files;
    }

    private static void add(ObjectNode manifest, Map<String, String> files) throws JsonProcessingException {
        CrdPostProcessor.sort(manifest);
        files.put(manifest.at("/metadata/name").asText() + ".yaml", HEADER + YAML.writeValueAsString(manifest));
    }

    private static CustomResourceDefinition fromClass(Class<? extends MetallbResource> kind) {
        AtomicReference<HasMetadata> generated = new AtomicReference<>();
        new CRDGenerator()
                .customResourceClasses(kind)
                .withOutput(new DiscardingOutput())
                .withPostProcessor(new CRDPostProcessor() {
                    @Override
                    public HasMetadata process(HasMetadata crd, String version) {
                        generated.set(crd);
                        return crd;
                    }
                })
                .generate();
        return (CustomResourceDefinition) generated.get();
    }

    // The generator always writes its result. Only the object is needed, so discard the text.
    private static final class DiscardingOutput implements CRDGenerator.CRDOutput<OutputStream> {
        @Override
        public OutputStream outputFor(String name) {
            return new ByteArrayOutputStream();
        }

        @Override
        public void close() {}
    }
}
