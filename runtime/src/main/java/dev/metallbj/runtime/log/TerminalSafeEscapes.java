package dev.metallbj.runtime.log;

import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.io.CharacterEscapes;
import com.fasterxml.jackson.core.io.SerializedString;
import dev.metallbj.text.ControlCharacters;
import org.jspecify.annotations.Nullable;

/** Also escapes the characters that JSON allows but that a terminal would interpret. Log lines contain user input. */
final class TerminalSafeEscapes extends CharacterEscapes {

    private static final long serialVersionUID = 1;

    private final int[] asciiEscapes = standardAsciiEscapesForJSON();

    TerminalSafeEscapes() {
        asciiEscapes[0x7f] = ESCAPE_STANDARD;
    }

    @Override
    public int[] getEscapeCodesForAscii() {
        return asciiEscapes;
    }

    @Override
    public @Nullable SerializableString getEscapeSequence(int character) {
        char c = (char) character;
        return ControlCharacters.needsEscaping(c)
                ? new SerializedString(ControlCharacters.escape(String.valueOf(c)))
                : null;
    }
}
