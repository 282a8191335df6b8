package dev.metallbj.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ControlCharactersTest {

    @ParameterizedTest
    @ValueSource(
            chars = {
                0x00, 0x07, '\n', 0x1b, 0x7f, 0x85, 0x9b, 0x9f, 0x061c, 0x200e, 0x200f, 0x2028, 0x202a, 0x202e, 0x2066,
                0x2069
            })
    void escapesControlAndBidirectionalCharacters(char c) {
        assertEquals("a\\u%04xb".formatted((int) c), ControlCharacters.escape("a" + c + "b"));
    }

    @Test
    void leavesOtherCharactersUnchanged() {
        String text = "käse \u00a0 水 \ud83d\ude00 \u2013 \u0627\u0644";
        assertSame(text, ControlCharacters.escape(text));
    }
}
