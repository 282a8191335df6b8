package dev.metallbj.lab.component;

import dev.metallbj.lab.apiserver.Binaries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Lets the kubectl plugin reach a controller that runs as a process. A script named {@code kubectl} handles the plugin's
 * two requests that need a Pod and a kubelet, and passes all others to the real kubectl.
 */
public final class KubectlWrapper {
    private static final String SCRIPT = """
            #!/bin/sh
            case "$*" in
              'get pods '*component=controller*) echo 'NAMESPACE controller port=status-page ready=True' ;;
              port-forward*) echo 'Forwarding from 127.0.0.1:LOCAL_PORT -> 7480' && exec sleep 600 ;;
              *) exec 'KUBECTL' "$@" ;;
            esac
            """;

    private KubectlWrapper() {}

    /** Returns the script for a controller in this namespace, whose status page is on this local port. */
    public static String script(String namespace, int port) {
        return SCRIPT.replace("NAMESPACE", namespace).replace("LOCAL_PORT", Integer.toString(port));
    }

    /** Writes a script as {@code kubectl} into the directory. In the script, {@code KUBECTL} stands for the real one. */
    public static void install(String script, Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("kubectl"),
                script.replace("KUBECTL", Binaries.find().kubectl().toString()));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }
}
