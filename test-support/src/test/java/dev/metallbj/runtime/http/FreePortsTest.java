package dev.metallbj.runtime.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FreePortsTest {
    /** A second copy of the class shares no state with the first, like one in another JVM. */
    @Test
    void portsThatAreNotBoundYetAreNotReturnedTwice() throws Exception {
        URL classes = FreePorts.class.getProtectionDomain().getCodeSource().getLocation();
        try (URLClassLoader loader = new URLClassLoader(new URL[] {classes}, null)) {
            Method other = loader.loadClass(FreePorts.class.getName()).getMethod("next");
            Set<Object> ports = new HashSet<>();
            for (int i = 0; i < 500; i++) {
                ports.add(FreePorts.next());
                ports.add(other.invoke(null));
            }
            assertEquals(1_000, ports.size());
        }
    }

    @Test
    void aPortThatIsInUseIsSkipped() throws Exception {
        try (ServerSocket taken = new ServerSocket(FreePorts.next(), 1, InetAddress.getLoopbackAddress())) {
            for (int i = 0; i < 2_000; i++) {
                assertNotEquals(taken.getLocalPort(), FreePorts.next());
            }
        }
    }
}
