package dev.metallbj.config.address;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.ConfigProblem;
import dev.metallbj.config.InvalidTextException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the syntax of an entry of {@code spec.addresses} (behaviour 1.1). */
class AddressEntryTest {
    @ParameterizedTest
    @CsvSource(
            ignoreLeadingAndTrailingWhitespace = false,
            delimiter = '|',
            value = {
                "192.0.2.0/28|192.0.2.0-192.0.2.15",
                "192.0.2.9/28|192.0.2.0-192.0.2.15",
                "192.0.2.9/32|192.0.2.9-192.0.2.9",
                "0.0.0.0/0|0.0.0.0-255.255.255.255",
                "192.0.2.0/028|192.0.2.0-192.0.2.15",
                "2001:db8::/120|2001:db8::-2001:db8::ff",
                "2001:DB8::5/128|2001:db8::5-2001:db8::5",
                "::/0|::-ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff",
                "::ffff:192.0.2.0/124|192.0.2.0-192.0.2.15",
                "::ffff:0:0/96|0.0.0.0-255.255.255.255",
                "192.0.2.10-192.0.2.20|192.0.2.10-192.0.2.20",
                "192.0.2.10-192.0.2.10|192.0.2.10-192.0.2.10",
                " \t192.0.2.10  -\t192.0.2.20 |192.0.2.10-192.0.2.20",
                "::ffff:192.0.2.1-192.0.2.4|192.0.2.1-192.0.2.4",
                "2001:db8::a - 2001:db8::f|2001:db8::a-2001:db8::f",
                " 192.0.2.0/28 |192.0.2.0-192.0.2.15",
                "192.0.2.10\u00a0-\u00a0192.0.2.20|192.0.2.10-192.0.2.20",
                "\u3000192.0.2.10\u2007-\u202f192.0.2.20\u200b|192.0.2.10-192.0.2.20",
                "\ufeff2001:db8::/120\u0085|2001:db8::-2001:db8::ff",
            })
    void parsesBlocksAndRanges(String text, String range) throws InvalidTextException {
        assertEquals(range, AddressEntry.parse(text).toString());
    }

    @ParameterizedTest
    @CsvSource(
            ignoreLeadingAndTrailingWhitespace = false,
            delimiter = '|',
            value = {
                "''|BAD_CIDR|neither",
                "rubbish|BAD_CIDR|neither",
                "192.0.2.1|BAD_CIDR|use 192.0.2.1/32",
                "2001:db8::1|BAD_CIDR|use 2001:db8::1/128",
                "192.0.2.0 /28|BAD_CIDR|an extra space or separator; use 192.0.2.0/28",
                "192.0.2.0/\u00a028|BAD_CIDR|use 192.0.2.0/28",
                "192.0.2.0/28,|BAD_CIDR|use 192.0.2.0/28",
                "192.0.2.0/33|BAD_CIDR|0 to 32",
                "192.0.2.0/4294967296|BAD_CIDR|0 to 32",
                "192.0.2.0/|BAD_CIDR|0 to 32",
                "192.0.2.0/+28|BAD_CIDR|0 to 32",
                "192.0.2.0/255.255.255.240|BAD_CIDR|0 to 32",
                "192.0.2.0/２８|BAD_CIDR|has U+FF12 (FULLWIDTH DIGIT TWO) after \"192.0.2.0/\", instead of \"2\"; use 192.0.2.0/28",
                "2001:db8::/129|BAD_CIDR|0 to 128",
                "192.0.02.0/28|BAD_CIDR|has a leading zero, which some programs read as an octal number; use 192.0.2.0/28",
                "192.0.2.010-192.0.2.020|BAD_RANGE|leading zero, which some programs read as an octal number; use 192.0.2.10-192.0.2.20",
                "192.000.002.100|BAD_CIDR|octal number; use 192.0.2.100/32",
                "0192.0.2.0/28|BAD_CIDR|octal number; use 192.0.2.0/28",
                "192.0.2.0300/32|BAD_CIDR|neither",
                "[2001:db8::]/64|BAD_CIDR|neither",
                "192.0.2.0/28,192.0.2.16/28|BAD_CIDR|contains 2 entries; make each a separate list item: 192.0.2.0/28, 192.0.2.16/28",
                "192.0.2.0/28; 192.0.2.16/33|BAD_CIDR|contains 2 entries",
                "192.0.2.1 192.0.2.2|BAD_CIDR|item: 192.0.2.1/32, 192.0.2.2/32",
                "192.0.2.1 - 192.0.2.4 192.0.2.9 - 192.0.2.12|BAD_RANGE|item: 192.0.2.1-192.0.2.4, 192.0.2.9-192.0.2.12",
                "192.0.2.1 to 192.0.2.4|BAD_CIDR|neither",
                "192,0,2,0/28|BAD_CIDR|neither",
                "-|BAD_RANGE|starts with \"\"",
                "192.0.2.1-|BAD_RANGE|ends with \"\"",
                "192.0.2.0/28-192.0.2.20|BAD_RANGE|starts with \"192.0.2.0/28\"",
                "192.0.2.1-192.0.2.4-192.0.2.9|BAD_RANGE|ends with \"192.0.2.4-192.0.2.9\"",
                "192.0.2.0/-1|BAD_RANGE|starts with \"192.0.2.0/\"",
                "192.0.2.5-9|BAD_RANGE|ends with \"9\"",
                "fe80::1%eth0-fe80::2|BAD_RANGE|starts with",
                "192.0.2.9-192.0.2.5|RANGE_REVERSED|did you mean 192.0.2.5-192.0.2.9",
                "192.0.2.1-2001:db8::1|MIXED_FAMILIES|from IPv4 to IPv6",
                "2001:db8::1-192.0.2.1|MIXED_FAMILIES|from IPv6 to IPv4",
                "::ffff:0:0/95|MIXED_FAMILIES|::ffff:0:0/96",
                "::/80|MIXED_FAMILIES|::ffff:0:0/96",
            })
    void explainsInvalidEntries(String text, ConfigProblem.Rule rule, String explanation) {
        InvalidTextException problem = assertThrows(InvalidTextException.class, () -> AddressEntry.parse(text));
        assertEquals(rule, problem.rule());
        assertTrue(problem.explanation().contains(explanation), problem.explanation());
    }

    @ParameterizedTest
    @CsvSource({
        "2013, EN DASH",
        "2014, EM DASH",
        "2010, HYPHEN",
        "2011, NON-BREAKING HYPHEN",
        "2212, MINUS SIGN",
        "FE63, SMALL HYPHEN-MINUS",
        "FF0D, FULLWIDTH HYPHEN-MINUS",
    })
    void namesAUnicodeDashAndItsPosition(String code, String name) {
        String text = "192.0.2.30 " + Character.toString(Integer.parseInt(code, 16)) + " 192.0.2.39";
        InvalidTextException problem = assertThrows(InvalidTextException.class, () -> AddressEntry.parse(text));
        assertEquals(
                "has U+" + code + " (" + name + ") after \"192.0.2.30 \", instead of \"-\"; use 192.0.2.30-192.0.2.39",
                problem.explanation());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "192.0.2.\u200b0/28|has U+200B (ZERO WIDTH SPACE) after \"192.0.2.\", which is invisible; use 192.0.2.0/28",
                "é192.0.2.0/28|has U+00E9 (LATIN SMALL LETTER E WITH ACUTE) at the beginning; use a block such as",
                "192.0.2.1–192.0.2.2, 192.0.2.5–192.0.2.6|instead of \"-\", and contains 2 entries; make each a separate list"
                        + " item: 192.0.2.1-192.0.2.2, 192.0.2.5-192.0.2.6",
            })
    void namesOtherNonAsciiCharacters(String text, String explanation) {
        InvalidTextException problem = assertThrows(InvalidTextException.class, () -> AddressEntry.parse(text));
        assertTrue(problem.explanation().contains(explanation), problem.explanation());
    }

    @Test
    void warnsAboutHostBitsInABlock() {
        assertEquals(
                Optional.of("covers all addresses from 192.0.2.0 to 192.0.2.255; for only 192.0.2.11 use 192.0.2.11/32,"
                        + " and for the whole block use 192.0.2.0/24"),
                AddressEntry.warning("192.0.2.11/24"));
        assertEquals(
                Optional.of("covers all addresses from 2001:db8:: to 2001:db8::ff; for only 2001:db8::7 use"
                        + " 2001:db8::7/128, and for the whole block use 2001:db8::/120"),
                AddressEntry.warning(" 2001:db8::7/120 "));
        for (String quiet :
                List.of("192.0.2.0/24", "192.0.2.11/32", "192.0.2.11-192.0.2.12", "192.0.2.11", "192.0.2.11/33")) {
            assertEquals(Optional.empty(), AddressEntry.warning(quiet), quiet);
        }
    }

    @Test
    void suggestsAValidRangeForAReversedOne() throws InvalidTextException {
        InvalidTextException problem =
                assertThrows(InvalidTextException.class, () -> AddressEntry.parse("2001:db8::9-2001:db8::1"));
        String advised = problem.explanation().replaceAll(".*did you mean (\\S+)\\?", "$1");
        assertEquals("2001:db8::1-2001:db8::9", AddressEntry.parse(advised).toString());
    }
}
