package dev.metallbj.lab.apiserver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.project.BuildScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code lab/apiserver/build.sh} on a cache directory that an earlier version has filled. */
@Tag("api")
@Tag("slow")
@DisabledIfEnvironmentVariable(named = "KUBERNETES", matches = ".+", disabledReason = "KUBERNETES selects its own etcd")
class CachedBinariesIT {
    @Test
    void replacesOnlyAnOldEtcd(@TempDir Path cache) throws IOException {
        Binaries installed = Binaries.find();
        Binaries cached = new Binaries(
                Files.writeString(cache.resolve("etcd"), "#!/bin/sh\necho 'etcd Version: 3.4.16'\n"),
                Files.createSymbolicLink(cache.resolve("kube-apiserver"), installed.apiServer()),
                Files.createSymbolicLink(cache.resolve("kubectl"), installed.kubectl()));
        Files.setPosixFilePermissions(cached.etcd(), PosixFilePermissions.fromString("rwx------"));

        assertEquals(cache, BuildScript.run("lab/apiserver/build.sh", cache.toString()));

        assertTrue(
                cached.etcdReportsWatchProgress(),
                () -> Commands.run(cached.etcd().toString(), "--version"));
        assertEquals(installed.apiServer(), Files.readSymbolicLink(cached.apiServer()));
    }
}
