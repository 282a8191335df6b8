package dev.metallbj.image.metadata;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.graalvm.nativeimage.hosted.RuntimeReflection;
import org.jspecify.annotations.Nullable;

/**
 * Registers classes for reflection, mostly for Jackson. To <i>describe</i> a class lets code list its members. To
 * <i>open</i> it also makes them callable, which adds their code to the binary. Thread-safe.
 */
final class ReflectionRules {
    private static final String MODEL_PACKAGE = "io.fabric8.kubernetes.api.model.";

    /** A library inspects or instantiates the project's subtypes of these. */
    private static final Pattern INSPECTED_SUPERTYPES = Pattern.compile("io\\.fabric8\\.kubernetes\\.api\\.model\\..*"
            + "|com\\.fasterxml\\..*|org\\.slf4j\\.spi\\..*|io\\.javaoperatorsdk\\..*\\.Reconciler");

    /** These are only instantiated by reflection. Their methods would add the whole library to the binary. */
    private static final Pattern ONLY_INSTANTIATED = Pattern.compile(
            "io\\.fabric8\\.kubernetes\\.client\\.(impl\\..*|.*Client|dsl.*|extension.*)|com\\.fasterxml.*");

    private final Set<Class<?>> described = ConcurrentHashMap.newKeySet();
    private final Set<Class<?>> opened = ConcurrentHashMap.newKeySet();

    /** Registers the types of the values in a JSON document without a schema. */
    void registerJdkValues() {
        Stream.of(Record.class, Enum.class, String.class, Integer.class, Long.class, Double.class, Boolean.class)
                .forEach(this::describe);
        Stream.of(BigInteger.class, BigDecimal.class).forEach(this::describe);
        RuntimeReflection.register(String[].class);
    }

    /** Registers a collection or map, which Jackson inspects before it writes one, and creates when it reads one. */
    void registerContainer(Class<?> type) {
        if (type.getPackageName().matches("java\\.util(\\.concurrent)?|dev\\.metallbj\\..*")) {
            describe(type);
            Stream.of(type.getConstructors())
                    .filter(constructor -> constructor.getParameterCount() == 0)
                    .forEach(RuntimeReflection::register);
        }
    }

    /** Opens one of the project's classes if Jackson or another library may use it by reflection. */
    void openIfData(Class<?> type) {
        if (type.isRecord() || type.isEnum() || hasProperties(type) || isInspected(type)) {
            open(type);
        }
    }

    /** Opens a class, its superclasses and list type, the models in its fields, and the classes that its annotations name. */
    void open(@Nullable Class<?> type) {
        if (type == null || type.isPrimitive() || type.getName().startsWith("java.") || !opened.add(type)) {
            return;
        }
        describe(type);
        RuntimeReflection.register(type.arrayType());
        openListType(type);
        RuntimeReflection.register(type.getDeclaredFields());
        RuntimeReflection.register(
                members(type).filter(ReflectionRules::isCalled).toArray(Executable[]::new));
        open(type.getSuperclass());
        Stream.of(type.getInterfaces())
                .filter(one -> one.getName().startsWith("dev.metallbj.") || isModel(one))
                .forEach(this::open);
        Stream.of(type.getDeclaredFields()).forEach(field -> registerFieldType(field.getGenericType()));
        jacksonAnnotations(type).forEach(this::openNamedClasses);
    }

    /** Returns the constructors and methods of a class, except for JNA's methods that would add AWT to the binary. */
    static Stream<Executable> members(Class<?> type) {
        return Stream.<Executable>concat(
                        Stream.of(type.getDeclaredConstructors()), Stream.of(type.getDeclaredMethods()))
                .filter(member -> !member.toString().contains("java.awt.")
                        && !member.getName().startsWith("lambda$"));
    }

    private static boolean isCalled(Executable member) {
        String owner = member.getDeclaringClass().getName();
        // A model's edit() and toBuilder() would add all of fabric8's builders to the binary.
        boolean makesBuilder =
                owner.startsWith("io.fabric8.") && member.getName().matches("edit|toBuilder");
        return member instanceof Constructor<?>
                || !(makesBuilder || ONLY_INSTANTIATED.matcher(owner).matches());
    }

    /** fabric8 derives the name of a resource's list type. That class may not exist. */
    private void openListType(Class<?> type) {
        String name = type.getName() + "List";
        try {
            open(Class.forName(name, false, type.getClassLoader()));
        } catch (ClassNotFoundException _) {
            RuntimeReflection.registerClassLookup(name);
        }
    }

    private void registerFieldType(Type type) {
        if (type instanceof ParameterizedType generic) {
            registerFieldType(generic.getRawType());
            Stream.of(generic.getActualTypeArguments()).forEach(this::registerFieldType);
        } else if (type instanceof Class<?> raw && isModel(raw)) {
            open(raw);
        } else if (type instanceof Class<?> raw && raw.getPackageName().matches("java\\.(util|time)")) {
            describe(raw);
        }
    }

    private void describe(@Nullable Class<?> type) {
        if (type == null || !described.add(type)) {
            return;
        }
        RuntimeReflection.register(type);
        RuntimeReflection.registerAllDeclaredConstructors(type);
        RuntimeReflection.registerAllDeclaredMethods(type);
        RuntimeReflection.registerAllDeclaredFields(type);
        RuntimeReflection.registerAllConstructors(type);
        RuntimeReflection.registerAllMethods(type);
        RuntimeReflection.registerAllFields(type);
        RuntimeReflection.registerAllRecordComponents(type);
        // The client's interfaces refer to every model.
        if (!type.getName().startsWith("io.fabric8.kubernetes.client.impl.")) {
            describe(type.getSuperclass());
            Stream.of(type.getInterfaces()).forEach(this::describe);
        }
    }

    /** Opens the classes in an annotation's attributes, such as a deserializer. */
    private void openNamedClasses(Annotation annotation) {
        for (Method attribute : annotation.annotationType().getDeclaredMethods()) {
            try {
                if (attribute.getReturnType() == Class.class) {
                    open((Class<?>) attribute.invoke(annotation));
                }
            } catch (ReflectiveOperationException e) {
                throw new LinkageError("cannot read " + attribute, e);
            }
        }
    }

    private static boolean isModel(Class<?> type) {
        return type.getName().startsWith(MODEL_PACKAGE);
    }

    /** Returns whether Jackson finds properties in a class: by annotations, public fields or getters. */
    private static boolean hasProperties(Class<?> type) {
        return jacksonAnnotations(type).findAny().isPresent()
                || Stream.of(type.getFields()).anyMatch(field -> !Modifier.isStatic(field.getModifiers()))
                || Stream.of(type.getDeclaredMethods())
                        .anyMatch(method -> method.getName().matches("get[A-Z].*") && method.getParameterCount() == 0);
    }

    private static boolean isInspected(@Nullable Class<?> type) {
        return type != null
                && (INSPECTED_SUPERTYPES.matcher(type.getName()).matches()
                        || isInspected(type.getSuperclass())
                        || Stream.of(type.getInterfaces()).anyMatch(ReflectionRules::isInspected));
    }

    private static Stream<Annotation> jacksonAnnotations(Class<?> type) {
        Stream<AnnotatedElement> members = Stream.concat(Arrays.stream(type.getDeclaredFields()), members(type));
        return Stream.concat(Stream.of(type), members)
                .flatMap(element -> Stream.of(element.getAnnotations()))
                .filter(annotation -> annotation.annotationType().getName().startsWith("com.fasterxml."));
    }
}
