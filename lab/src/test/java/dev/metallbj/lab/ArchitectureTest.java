package dev.metallbj.lab;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import dev.metallbj.runtime.kubernetes.ResourceVersions;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Enforces the rules of docs/development/architecture.md: pure packages stay pure, and dependencies go one way. */
@AnalyzeClasses(packages = "dev.metallbj", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    /**
     * The packages without I/O, clock, randomness, threads or logging, whose results depend only on their arguments.
     */
    private static final String[] PURE = {
        "dev.metallbj.config..",
        "dev.metallbj.election..",
        "dev.metallbj.ratelimit..",
        "dev.metallbj.text..",
        "dev.metallbj.memberlist.wire..",
        "dev.metallbj.memberlist.state..",
        "dev.metallbj.controller.allocator..",
        "dev.metallbj.controller.placement.choice..",
        "dev.metallbj.controller.service.plan..",
        "dev.metallbj.controller.service.state..",
        "dev.metallbj.controller.leader.state..",
        "dev.metallbj.controller.diagnosis.check..",
        "dev.metallbj.controller.diagnosis.model..",
        "dev.metallbj.controller.diagnosis.problem..",
        "dev.metallbj.controller.diagnosis.render..",
        "dev.metallbj.controller.diagnosis.row..",
        "dev.metallbj.controller.diagnosis.snapshot..",
        "dev.metallbj.speaker.ethernet..",
        "dev.metallbj.speaker.layer2.packet..",
        "dev.metallbj.speaker.bgp.bfd..",
        "dev.metallbj.speaker.bgp.routes..",
        "dev.metallbj.speaker.bgp.state..",
        "dev.metallbj.speaker.bgp.wire..",
        "dev.metallbj.speaker.netlink.wire..",
        "dev.metallbj.speaker.datapath.analysis..",
        "dev.metallbj.speaker.membership",
        "dev.metallbj.speaker.layer2.ownership..",
        "dev.metallbj.speaker.layer2.plan..",
        "dev.metallbj.speaker.layer2.probe..",
        "dev.metallbj.speaker.layer2.standin..",
        "dev.metallbj.speaker.layer2.sync..",
        "dev.metallbj.speaker.membership.meta..",
    };

    /** The pure packages, and the one pure class among the Kubernetes helpers. */
    private static final DescribedPredicate<JavaClass> PURE_CODE =
            resideInAnyPackage(PURE).or(JavaClass.Predicates.equivalentTo(ResourceVersions.class));

    /** These classes are plain values unless they resolve names, which {@link #pureCodeReadsNoClock} forbids. */
    private static final Set<String> IP_ADDRESSES =
            Set.of("InetAddress", "Inet4Address", "Inet6Address", "UnknownHostException");

    private static final Set<String> NAME_RESOLUTION_METHODS =
            Set.of("getByName", "getAllByName", "getLocalHost", "getHostName", "getCanonicalHostName", "isReachable");

    @ArchTest
    static final ArchRule pureCodeDoesNoIo = noClasses()
            .that(PURE_CODE)
            .should()
            .dependOnClassesThat(resideInAnyPackage(
                            "io..",
                            "org.slf4j..",
                            "ch.qos..",
                            "com.fasterxml..",
                            "org.pcap4j..",
                            "com.sun..",
                            "java.nio.channels..",
                            "java.nio.file..",
                            "java.util.concurrent..",
                            "java.util.logging..",
                            "dev.metallbj.runtime..",
                            "dev.metallbj.crd..")
                    .and(DescribedPredicate.not(PURE_CODE)))
            .orShould()
            .dependOnClassesThat(DescribedPredicate.describe(
                    "are streams and files",
                    c -> c.getPackageName().equals("java.io") && !c.isEquivalentTo(java.io.Serializable.class)))
            .orShould()
            .dependOnClassesThat(DescribedPredicate.describe(
                    "are network classes other than addresses",
                    c -> c.getPackageName().equals("java.net") && !IP_ADDRESSES.contains(c.getSimpleName())))
            .orShould()
            .dependOnClassesThat()
            .areAssignableTo(Random.class)
            .orShould()
            .dependOnClassesThat()
            .areAssignableTo(Thread.class);

    @ArchTest
    static final ArchRule pureCodeReadsNoClock =
            noClasses().that(PURE_CODE).should().accessTargetWhere(readsTheClockOrTheEnvironment());

    @ArchTest
    static final ArchRule dependenciesGoOneWay = layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .layer("memberlist")
            .definedBy("dev.metallbj.memberlist..")
            .layer("config")
            .definedBy("dev.metallbj.config..")
            .layer("election")
            .definedBy("dev.metallbj.election..")
            .layer("crd")
            .definedBy("dev.metallbj.crd..")
            .layer("runtime")
            .definedBy("dev.metallbj.runtime..")
            .layer("controller")
            .definedBy("dev.metallbj.controller..")
            .layer("speaker")
            .definedBy("dev.metallbj.speaker..")
            .layer("lab")
            .definedBy("dev.metallbj.lab..")
            .whereLayer("memberlist")
            .mayOnlyBeAccessedByLayers("speaker", "lab")
            .whereLayer("election")
            .mayOnlyBeAccessedByLayers("controller", "speaker", "lab")
            .whereLayer("crd")
            .mayOnlyBeAccessedByLayers("runtime", "controller", "speaker", "lab")
            .whereLayer("runtime")
            .mayOnlyBeAccessedByLayers("controller", "speaker", "lab")
            .whereLayer("controller")
            .mayOnlyBeAccessedByLayers("lab")
            .whereLayer("speaker")
            .mayOnlyBeAccessedByLayers("lab")
            .whereLayer("lab")
            .mayNotBeAccessedByAnyLayer();

    @ArchTest
    static final ArchRule controllerPackagesHaveNoCycles =
            slices().matching("dev.metallbj.controller.(**)").should().beFreeOfCycles();

    /** Here a feature and its subpackages count as one. */
    @ArchTest
    static final ArchRule controllerFeaturesHaveNoCycles =
            slices().matching("dev.metallbj.controller.(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule controllerFeaturesDoNotUseTheWiring = noClasses()
            .that()
            .resideInAPackage("dev.metallbj.controller.*..")
            .should()
            .dependOnClassesThat(resideInAnyPackage("dev.metallbj.controller"));

    /** IP assignment works without the features around it. */
    @ArchTest
    static final ArchRule assignmentDoesNotUseOptionalFeatures = noClasses()
            .that()
            .resideInAnyPackage(
                    "dev.metallbj.controller.allocator..",
                    "dev.metallbj.controller.service..",
                    "dev.metallbj.controller.placement..",
                    "dev.metallbj.controller.leader..",
                    "dev.metallbj.controller.operator..")
            .should()
            .dependOnClassesThat(resideInAnyPackage(
                    "dev.metallbj.controller.webhook..",
                    "dev.metallbj.controller.bootstrap.conflict..",
                    "dev.metallbj.controller.bootstrap.secret..",
                    "dev.metallbj.controller.bootstrap.values..",
                    "dev.metallbj.controller.diagnosis.."));

    @ArchTest
    static final ArchRule speakerPackagesHaveNoCycles =
            slices().matching("dev.metallbj.speaker.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule inputsOfLayer2DoNotUseIt = noClasses()
            .that()
            .resideInAnyPackage(
                    "dev.metallbj.speaker.ethernet..",
                    "dev.metallbj.speaker.membership..",
                    "dev.metallbj.speaker.netlink..")
            .should()
            .dependOnClassesThat(resideInAnyPackage("dev.metallbj.speaker.layer2.."));

    /** memberlist is an independent library. */
    @ArchTest
    static final ArchRule memberlistStandsAlone = classes()
            .that()
            .resideInAPackage("dev.metallbj.memberlist..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "dev.metallbj.memberlist..", "java..", "javax.crypto..", "org.slf4j..", "org.jspecify..");

    /** The rest of the speaker uses gossip through one interface. */
    @ArchTest
    static final ArchRule onlyOnePackageUsesMemberlist = noClasses()
            .that()
            .resideInAPackage("dev.metallbj.speaker..")
            .and()
            .resideOutsideOfPackage("dev.metallbj.speaker.membership.*..")
            .should()
            .dependOnClassesThat(resideInAnyPackage("dev.metallbj.memberlist.."));

    /** Each loop iteration decides, holds, sends and listens, in that order. Received packets affect the next one. */
    @ArchTest
    static final ArchRule announcementsGoOneWay = layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .layer("ownership")
            .definedBy("dev.metallbj.speaker.layer2.ownership..")
            .layer("telemetry")
            .definedBy("dev.metallbj.speaker.layer2.telemetry..")
            .layer("members")
            .definedBy("dev.metallbj.speaker.layer2.members..")
            .layer("table")
            .definedBy("dev.metallbj.speaker.layer2.table..")
            .layer("send")
            .definedBy("dev.metallbj.speaker.layer2.send..")
            .layer("listen")
            .definedBy("dev.metallbj.speaker.layer2.listen..")
            .layer("loop")
            .definedBy("dev.metallbj.speaker.layer2")
            .whereLayer("telemetry")
            .mayOnlyBeAccessedByLayers("members", "table", "send", "listen", "loop")
            .whereLayer("members")
            .mayOnlyBeAccessedByLayers("send", "listen", "loop")
            .whereLayer("table")
            .mayOnlyBeAccessedByLayers("send", "listen", "loop")
            .whereLayer("send")
            .mayOnlyBeAccessedByLayers("listen", "loop")
            .whereLayer("listen")
            .mayOnlyBeAccessedByLayers("loop")
            .whereLayer("loop")
            .mayNotBeAccessedByAnyLayer();

    @ArchTest
    static final ArchRule onlyCaptureUsesPcap = noClasses()
            .that()
            .resideOutsideOfPackages("dev.metallbj.speaker.layer2.capture..", "dev.metallbj.lab..")
            .should()
            .dependOnClassesThat(resideInAnyPackage("org.pcap4j.."));

    @ArchTest
    static final ArchRule everyPackageIsNullMarked = classes().should(resideInANullMarkedPackage());

    private static DescribedPredicate<JavaAccess<?>> readsTheClockOrTheEnvironment() {
        return DescribedPredicate.describe("reads the clock or the environment", access -> {
            String owner = access.getTargetOwner().getName();
            String name = access.getTarget().getName();
            return owner.equals("java.lang.System") && !name.equals("arraycopy") && !name.equals("identityHashCode")
                    || owner.startsWith("java.net.Inet") && NAME_RESOLUTION_METHODS.contains(name)
                    || owner.equals("java.lang.Math") && name.equals("random")
                    || owner.startsWith("java.time.") && name.equals("now");
        });
    }

    private static ArchCondition<JavaClass> resideInANullMarkedPackage() {
        return new ArchCondition<>("reside in a package whose package-info is @NullMarked") {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                boolean marked = type.getPackage().isAnnotatedWith(NullMarked.class);
                if (!marked) {
                    events.add(SimpleConditionEvent.violated(
                            type, type.getName() + " is in a package without @NullMarked"));
                }
            }
        };
    }
}
