package dev.metallbj.image.binary;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class MissingMetadataLogTest {
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final PrintStream out = new MissingMetadataLog(new PrintStream(output, true, StandardCharsets.UTF_8));

    @Test
    void aReportBecomesOneErrorLine() throws IOException {
        String report = "org.graalvm.nativeimage.MissingReflectionRegistrationError: \"a.B\"\n  a.C.main(C.java:1)";

        out.println("Note: where a MissingReflectionRegistrationError would be thrown");
        out.print(report + "\n");

        assertEquals(1, output.toString(StandardCharsets.UTF_8).lines().count());
        JsonNode line = new ObjectMapper().readTree(output.toByteArray());
        assertEquals("error", line.path("level").asText());
        assertEquals("missingMetadata", line.path("event").asText());
        assertEquals(report, line.path("error").asText());
    }

    @Test
    void otherOutputIsUnchanged() {
        String logLine = "{\"service\":\"RegistrationError\"}\n";

        out.println("usage");
        out.print("é");
        out.writeBytes(logLine.getBytes(StandardCharsets.UTF_8));

        assertEquals("usage\né" + logLine, output.toString(StandardCharsets.UTF_8));
    }
}
