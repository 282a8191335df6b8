package dev.metallbj.controller.diagnosis.problem;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShellCommandTest {
    @ParameterizedTest
    @ValueSource(strings = {"eth0", "it's", "a\"b\\", "$HOME *", "`echo x`", "ü😀"})
    void aShellPassesTheValueUnchanged(String value) throws IOException {
        String command =
                SuggestedCommand.SET_INTERFACE.format("lb", ShellCommand.quote("a 'b' $c"), ShellCommand.json(value));
        String arguments = command.substring(1, command.length() - 1);
        Process shell = new ProcessBuilder("sh", "-c", "printf '%s\\n' " + arguments).start();
        List<String> words =
                new String(shell.getInputStream().readAllBytes(), UTF_8).lines().toList();

        assertEquals(
                List.of(
                        "kubectl",
                        "-n",
                        "lb",
                        "patch",
                        "l2advertisement.metallb.io",
                        "a 'b' $c",
                        "--type",
                        "merge",
                        "-p"),
                words.subList(0, words.size() - 1));
        assertEquals(
                value,
                new ObjectMapper()
                        .readTree(words.getLast())
                        .at("/spec/interfaces/0")
                        .asText());
        assertFalse(arguments.contains("`"), "a backtick would end the command on the page");
    }
}
