package dev.metallbj.runtime.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.Config;
import dev.metallbj.config.ConfigProblem;
import dev.metallbj.crd.ConfigurationState;
import dev.metallbj.crd.ConfigurationState.Condition;
import dev.metallbj.crd.ParsedConfig;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DesiredConfigurationStatusTest {

    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05.678Z");
    private static final ParsedConfig GOOD = new ParsedConfig.Valid(Config.EMPTY, List.of());
    private static final ParsedConfig ODD = new ParsedConfig.Valid(Config.EMPTY, List.of("one thing", "another"));
    private static final ParsedConfig BAD = new ParsedConfig.Invalid(List.of(problem("x")));

    private static ConfigProblem problem(String value) {
        return new ConfigProblem(
                ConfigProblem.Rule.BAD_CIDR, "IPAddressPool m/p", "spec.addresses[0]", value, "is no address");
    }

    private static ConfigurationState.Status written(ParsedConfig read) {
        DesiredConfigurationStatus verdict = DesiredConfigurationStatus.of("poolReconcilerValid", read);
        return written(verdict);
    }

    private static ConfigurationState.Status written(DesiredConfigurationStatus verdict) {
        return new ConfigurationState.Status(verdict.result(), verdict.summary(), verdict.conditions(null, NOW));
    }

    @Test
    void reportsErrorsInTheSummaryAndTheCondition() {
        ConfigurationState.Status status = written(BAD);
        assertEquals(ConfigurationState.Result.INVALID, status.result());
        assertEquals("IPAddressPool m/p: spec.addresses[0] \"x\" is no address", status.errorSummary());
        Condition condition = status.conditions().getFirst();
        assertEquals(status.errorSummary(), condition.message());
        assertEquals(ConfigurationState.ConditionStatus.FALSE, condition.status());
        assertEquals("2026-01-02T03:04:05Z", condition.lastTransitionTime());
    }

    @Test
    void warningsKeepTheConfigurationValid() {
        ConfigurationState.Status status = written(ODD);
        assertEquals(ConfigurationState.Result.VALID, status.result());
        assertEquals("", status.errorSummary());
        assertEquals("one thing; another", status.conditions().getFirst().message());
    }

    @Test
    void recognizesTheStatusThatItWrote() {
        List<ParsedConfig> all = List.of(GOOD, ODD, BAD);
        for (int one = 0; one < all.size(); one++) {
            for (int other = 0; other < all.size(); other++) {
                boolean recognised = DesiredConfigurationStatus.of("poolReconcilerValid", all.get(one))
                        .isIn(written(all.get(other)));
                assertEquals(one == other, recognised);
            }
        }
        assertFalse(DesiredConfigurationStatus.of("poolReconcilerValid", GOOD).isIn(null));
    }

    @Test
    void theTimeChangesWithTheStatusOnly() {
        Instant later = NOW.plusSeconds(60);
        assertEquals(
                "2026-01-02T03:04:05Z",
                DesiredConfigurationStatus.of("poolReconcilerValid", ODD)
                        .conditions(written(GOOD), later)
                        .getFirst()
                        .lastTransitionTime());
        assertEquals(
                "2026-01-02T03:05:05Z",
                DesiredConfigurationStatus.of("poolReconcilerValid", BAD)
                        .conditions(written(GOOD), later)
                        .getFirst()
                        .lastTransitionTime());
    }

    @Test
    void servicesAwayFromHomeAreASecondConditionWhileThereAreAny() {
        DesiredConfigurationStatus good = DesiredConfigurationStatus.of("configReconcilerValid", GOOD);
        assertEquals(Optional.empty(), ServicesAwayFromHome.of(List.of()));
        DesiredConfigurationStatus away = good.with(List.of(
                ServicesAwayFromHome.of(List.of("web/b", "db/z", "web/a")).orElseThrow()));
        Condition condition = written(away).conditions().getLast();
        assertEquals("servicesAwayFromHome", condition.type());
        assertEquals(ConfigurationState.ConditionStatus.TRUE, condition.status());
        assertEquals("AnnouncedHere", condition.reason());
        assertEquals("db/z, web/a, web/b", condition.message());
        assertTrue(away.isIn(written(away)));
        assertFalse(away.isIn(written(good)) || good.isIn(written(away)));
    }

    @Test
    void aLongListOfServicesIsTruncatedBetweenNames() {
        List<String> services = IntStream.range(10_000, 20_000)
                .mapToObj(number -> "default/service-" + number)
                .toList();
        String message = ServicesAwayFromHome.of(services).orElseThrow().message();
        assertTrue(message.length() <= 32_768 && message.length() > 32_000, () -> message.length() + "");
        List<String> named = List.of(message.split(ServicesAwayFromHome.SEPARATOR, -1));
        assertEquals(services.subList(0, named.size()), named);
    }

    @Test
    void longMessagesAreTruncatedBetweenCharacters() {
        String long1 = BoundedText.message("🎈".repeat(10_000));
        String long2 = BoundedText.message("x" + "🎈".repeat(10_000));
        for (String text : List.of(long1, long2)) {
            assertTrue(text.length() <= BoundedText.LIMIT, () -> text.length() + "");
            assertEquals(text, new String(text.getBytes(UTF_8), UTF_8));
            assertTrue(text.endsWith(" more characters"));
        }
        assertEquals("short", BoundedText.message("short"));
        List<ConfigProblem> many = Collections.nCopies(1000, problem("y".repeat(100_000)));
        assertTrue(DesiredConfigurationStatus.of("poolReconcilerValid", new ParsedConfig.Invalid(many))
                .summary()
                .endsWith("and 990 more"));
    }
}
