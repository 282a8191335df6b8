package dev.metallbj.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.metallbj.lab.project.ProjectFiles;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class LabBuilderTest {
    @Test
    void sharedApiServerAcceptsOnlyTheCrdsThatItHasInstalled() {
        Lab.Builder builder = Lab.withSharedApiServer().crds(ProjectFiles.get("crds/manifests"));

        var e = assertThrows(IllegalStateException.class, () -> builder.crds(Path.of("other")));
        assertEquals("crds(other) needs a dedicated API server; use Lab.builder()", e.getMessage());
    }
}
