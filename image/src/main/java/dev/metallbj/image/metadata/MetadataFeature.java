package dev.metallbj.image.metadata;

import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.client.extension.ExtensionAdapter;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.module.ModuleFinder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.graalvm.nativeimage.hosted.Feature;
import org.graalvm.nativeimage.hosted.RuntimeResourceAccess;

/**
 * Applies the metadata rules to each class on the class path. A new record, CRD or fabric8 model in the
 * project needs no change here. A library upgrade may need one.
 */
public final class MetadataFeature implements Feature {
    /** Resources that libraries look for. The components register their Kubernetes types themselves. */
    private static final List<String> EMPTY_RESOURCES = List.of(
            "prometheus.properties",
            "META-INF/services/" + KubernetesResource.class.getName(),
            "META-INF/services/" + ExtensionAdapter.class.getName());

    private static final Pattern PROJECT_CLASSES = Pattern.compile("dev\\.metallbj\\.(?!image\\.).*");

    /** Classes that a library finds by name, or creates from a class literal. */
    private static final Pattern LIBRARY_CLASSES = Pattern.compile(String.join(
            "|",
            "com\\.fasterxml\\.jackson\\.databind\\.ext\\.Java7.*Impl",
            "com\\.fasterxml\\.jackson\\.databind\\.node\\.\\w+Node",
            "com\\.fasterxml\\.jackson\\.databind\\.ser\\.std\\."
                    + "(AtomicBoolean|Class|File|Null|ToString|TokenBuffer|UUID|StdJdk)Serializers?.*",
            "io\\.fabric8\\.kubernetes\\.client\\.(CustomResource|Config|SundrioConfig|RequestConfig|VersionInfo.*)",
            "io\\.fabric8\\.kubernetes\\.client\\.impl\\.KubernetesClientImpl",
            "io\\.fabric8\\.kubernetes\\.client\\.internal\\.KubeConfigUtils\\$ExecCredential.*",
            "io\\.fabric8\\.kubernetes\\.(internal|model\\.jackson)\\..*",
            "io\\.fabric8\\.kubernetes\\.api\\.model\\.(Config|Status|WatchEvent|APIResource|APIGroup|Kubernetes"
                    + "|(Generic|Default)KubernetesResource|(List|Delete|Patch)Options)(List)?",
            // What fabric8 makes of a value without a known kind, such as the text of an error response.
            "io\\.fabric8\\.kubernetes\\.api\\.model\\.(runtime\\.RawExtension|.*\\$(Serializer|Deserializer))",
            "io\\.javaoperatorsdk\\.operator\\.processing\\.(retry|event\\.rate)\\..*",
            "io\\.javaoperatorsdk\\.operator\\.api\\.config\\.informer\\.(Informer|Field)",
            "io\\.javaoperatorsdk\\.operator\\.api\\.reconciler\\."
                    + "(ControllerConfiguration|MaxReconciliationInterval|Workflow|Reconciler)"));

    /** The name of a fabric8 model in a class file. */
    private static final Pattern MODEL_REFERENCE = Pattern.compile("io/fabric8/kubernetes/api/model/[\\w/]+");

    private final ReflectionRules reflection = new ReflectionRules();

    /** Native Image calls this constructor. */
    public MetadataFeature() {}

    @Override
    public void beforeAnalysis(BeforeAnalysisAccess access) {
        for (Path jar : access.getApplicationClassPath()) {
            try (ZipFile zip = new ZipFile(jar.toFile())) {
                for (ZipEntry entry : Collections.list(zip.entries())) {
                    register(access, zip, entry);
                }
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read " + jar, e);
            }
        }
        Stream.concat(EMPTY_RESOURCES.stream(), jdkServiceFiles())
                .forEach(name -> RuntimeResourceAccess.addResource(getClass().getModule(), name, new byte[0]));
        reflection.registerJdkValues();
        for (Class<?> container : List.of(Collection.class, Map.class)) {
            access.registerSubtypeReachabilityHandler((_, type) -> reflection.registerContainer(type), container);
        }
        JnaRules.registerJdkMembers();
        JnaRules.registerPcapPointer(access.findClassByName("org.pcap4j.core.PcapHandle"));
    }

    /** The JDK searches the class path for providers of its services, for example before it resolves a host name. */
    private static Stream<String> jdkServiceFiles() {
        return ModuleFinder.ofSystem().findAll().stream()
                .flatMap(module -> module.descriptor().uses().stream())
                .distinct()
                .map(service -> "META-INF/services/" + service);
    }

    private void register(BeforeAnalysisAccess access, ZipFile zip, ZipEntry entry) throws IOException {
        String path = entry.getName();
        if (!path.endsWith(".class") || path.endsWith("-info.class")) {
            return;
        }
        String name = className(path.substring(0, path.lastIndexOf('.')));
        if (JnaRules.isBinding(name)) {
            reflection.open(access.findClassByName(name));
            JnaRules.registerBinding(access.findClassByName(name));
        } else if (LIBRARY_CLASSES.matcher(name).matches()) {
            reflection.open(access.findClassByName(name));
        } else if (PROJECT_CLASSES.matcher(name).matches()) {
            reflection.openIfData(access.findClassByName(name));
            referencedModels(zip, entry)
                    .map(access::findClassByName)
                    .filter(KubernetesResource.class::isAssignableFrom)
                    .forEach(reflection::open);
        }
    }

    private static Stream<String> referencedModels(ZipFile zip, ZipEntry classFile) throws IOException {
        try (InputStream bytes = zip.getInputStream(classFile)) {
            return MODEL_REFERENCE
                    .matcher(new String(bytes.readAllBytes(), StandardCharsets.ISO_8859_1))
                    .results()
                    .map(MatchResult::group)
                    .map(MetadataFeature::className);
        }
    }

    private static String className(String path) {
        return path.replace('/', '.');
    }
}
