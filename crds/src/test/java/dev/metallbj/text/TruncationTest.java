package dev.metallbj.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class TruncationTest {
    @Test
    void addsAnEllipsisOnlyToLongerText() {
        assertEquals("abcde", Truncation.truncate("abcde", 5));
        assertEquals("abcde...", Truncation.truncate("abcdef", 5));
        assertEquals("abcde", Truncation.fit("abcde", 5));
        assertEquals("ab...", Truncation.fit("abcdef", 5));
    }

    @Test
    void keepsSurrogatePairsWhole() {
        assertEquals("a...", Truncation.truncate("a🎈b", 2));
        assertEquals("a🎈...", Truncation.truncate("a🎈b", 3));
    }

    @Test
    void countsTheOmittedItemsOfAList() {
        assertEquals("", Truncation.list(List.of(), 2));
        assertEquals("a, b", Truncation.list(List.of("a", "b"), 2));
        assertEquals("a, b and 1 more", Truncation.list(List.of("a", "b", "c"), 2));
        assertEquals("a or b and 7 more", Truncation.list(List.of("a", "b"), 9, " or "));
    }
}
