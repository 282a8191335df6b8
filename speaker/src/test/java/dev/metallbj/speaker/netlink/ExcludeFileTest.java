package dev.metallbj.speaker.netlink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExcludeFileTest {
    @TempDir
    Path directory;

    private final List<String> problems = new ArrayList<>();

    @Test
    void replacesTheDefaultList() throws IOException {
        InterfaceExcludes excludes = read("announcedInterfacesToExclude: [\"^eth9$\", wlan]\n");
        assertTrue(excludes.excludes("eth9"));
        assertTrue(excludes.excludes("my-wlan0"));
        assertFalse(excludes.excludes("eth99"));
        assertFalse(excludes.excludes("veth1"));
        assertEquals(List.of(), problems);
    }

    /** The expected results are those of Go's regexp package. Java's package rejects or misreads each pattern. */
    @ParameterizedTest
    @CsvSource(delimiter = ' ', textBlock = """
            ^eth[[:digit:]]$ eth0 ethd
            ^[[:^alpha:]]+$ 42 alpha
            ^(?P<kind>bond|team)\\d bond0 bondx
            ^\\p{Latin}+$ eth eth0
            ^eth[a&&0]$ eth0 eth1
            ^eth{,2}$ eth{,2} ethh
            """)
    void patternsMeanWhatTheyMeanInGo(String pattern, String excluded, String used) throws IOException {
        InterfaceExcludes excludes = read("announcedInterfacesToExclude: ['" + pattern + "']");
        assertEquals(List.of(), problems);
        assertTrue(excludes.excludes(excluded));
        assertFalse(excludes.excludes(used));
    }

    @Test
    void lookaheadIsReportedAndSkippedBecauseGoLacksIt() throws IOException {
        InterfaceExcludes excludes = read("announcedInterfacesToExclude: ['^(?!eth0$)']");
        assertEquals(1, problems.size(), problems::toString);
        assertFalse(excludes.excludes("eth1"));
    }

    @Test
    void aMissingFileMeansTheDefaultListAndIsNoProblem() {
        InterfaceExcludes excludes = ExcludeFile.read(directory.resolve("none.yaml"), problems::add);
        assertTrue(excludes.excludes("docker0"));
        assertTrue(excludes.excludes("lo"));
        assertFalse(excludes.excludes("lo1"));
        assertFalse(excludes.excludes("br-lan"));
        assertEquals(List.of(), problems);
    }

    @Test
    void aBadExpressionIsNamedAndTheOthersAreUsed() throws IOException {
        InterfaceExcludes excludes = read("announcedInterfacesToExclude: [\"^eth(\", \"^dmz\", 7]\n");
        assertTrue(excludes.excludes("dmz0"));
        assertEquals(2, problems.size());
        assertTrue(problems.getFirst().contains("7 is not a string"), problems.getFirst());
        assertTrue(problems.getLast().contains("\"^eth(\" is not a regular expression"), problems.getLast());
        assertTrue(problems.getLast().contains("excludel2.yaml"), problems.getLast());
    }

    @Test
    void aMalformedFileFallsBackToTheDefaultList() throws IOException {
        for (String text : List.of("", "[1, 2]", "announcedInterfacesToExclude: veth", "a: b: c", "{")) {
            problems.clear();
            assertTrue(read(text).excludes("veth1"), text);
            assertEquals(1, problems.size(), text);
        }
    }

    private InterfaceExcludes read(String yaml) throws IOException {
        Path file = Files.writeString(directory.resolve("excludel2.yaml"), yaml);
        return ExcludeFile.read(file, problems::add);
    }
}
