package dev.metallbj.image.metadata;

import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.DoubleBuffer;
import java.nio.FloatBuffer;
import java.nio.IntBuffer;
import java.nio.LongBuffer;
import java.nio.ShortBuffer;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.graalvm.nativeimage.hosted.RuntimeJNIAccess;
import org.graalvm.nativeimage.hosted.RuntimeProxyCreation;
import org.graalvm.nativeimage.hosted.RuntimeReflection;

/** Registers what JNA's C library looks up through JNI, for libpcap and the speaker's system calls. */
final class JnaRules {
    private static final Pattern BINDINGS = Pattern.compile("com\\.sun\\.jna\\.(ptr\\.)?(?!Native\\$AWT)[\\w$]+"
            + "|org\\.pcap4j\\.core\\.(NativeMappings|PcapHandle\\$).*"
            + "|dev\\.metallbj\\.speaker\\.netlink\\.SystemCalls");

    private static final List<Class<?>> JDK_CLASSES = List.of(
            Boolean.class,
            Byte.class,
            Character.class,
            Double.class,
            Float.class,
            Integer.class,
            Long.class,
            Short.class,
            Void.class,
            Class.class,
            Object.class,
            String.class,
            System.class,
            Method.class,
            Throwable.class,
            Error.class,
            UnsatisfiedLinkError.class,
            IllegalArgumentException.class,
            IllegalStateException.class,
            Buffer.class,
            ByteBuffer.class,
            CharBuffer.class,
            DoubleBuffer.class,
            FloatBuffer.class,
            IntBuffer.class,
            LongBuffer.class,
            ShortBuffer.class);

    private static final Pattern JDK_METHODS = Pattern.compile("toString|getComponentType|getBytes|toCharArray"
            + "|getProperty|getParameterTypes|getReturnType|position|array|arrayOffset|hasArray");

    private JnaRules() {}

    /** Returns whether a class belongs to JNA, or declares C functions or structures. */
    static boolean isBinding(String className) {
        return BINDINGS.matcher(className).matches();
    }

    static void registerBinding(Class<?> type) {
        RuntimeJNIAccess.register(type);
        RuntimeJNIAccess.register(type.getDeclaredFields());
        RuntimeJNIAccess.register(ReflectionRules.members(type).toArray(Executable[]::new));
        if (type.isInterface() && type.getName().startsWith("org.pcap4j.")) {
            RuntimeProxyCreation.register(type);
        }
    }

    /** The speaker reads this field to reach the socket. Opening the whole class would add pcap4j's packet parsers. */
    static void registerPcapPointer(Class<?> pcapHandle) {
        Stream.of(pcapHandle.getDeclaredFields())
                .filter(field -> field.getName().equals("handle"))
                .forEach(RuntimeReflection::register);
    }

    static void registerJdkMembers() {
        for (Class<?> type : JDK_CLASSES) {
            RuntimeReflection.register(type);
            RuntimeJNIAccess.register(type);
            RuntimeJNIAccess.register(type.getConstructors());
            Stream.of(type.getDeclaredMethods())
                    .filter(method -> JDK_METHODS.matcher(method.getName()).matches())
                    .forEach(RuntimeJNIAccess::register);
            // The fields of the primitive wrappers.
            Stream.of(type.getDeclaredFields())
                    .filter(field -> type != String.class && field.getName().matches("TYPE|value"))
                    .forEach(RuntimeJNIAccess::register);
        }
    }
}
