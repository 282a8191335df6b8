package dev.metallbj.lab.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.diagnosis.problem.ProblemCode;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the page of the manual to which every problem links. */
class ProblemCodesTest {
    @Test
    void everyCodeHasExactlyOneSectionWithText() throws IOException {
        String page = Files.readString(ProjectFiles.get("docs/troubleshooting/problems.md"));
        List<String> sections = Stream.of(page.split("(?m)^### ")).skip(1).toList();
        List<String> headings = new ArrayList<>(
                sections.stream().map(section -> section.split("\n", 2)[0]).toList());
        for (ProblemCode code : ProblemCode.values()) {
            assertTrue(headings.remove(code.toString()), "add a section \"### " + code + "\" to problems.md");
        }
        assertEquals(List.of(), headings, "sections that are repeated or have no ProblemCode");
        for (String section : sections) {
            assertTrue(section.split("(?m)^## ", 2)[0].strip().lines().count() > 1, () -> "empty section " + section);
        }
    }
}
