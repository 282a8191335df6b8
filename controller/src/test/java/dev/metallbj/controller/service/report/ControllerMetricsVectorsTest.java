package dev.metallbj.controller.service.report;

import static dev.metallbj.controller.allocator.Allocations.take;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.InvalidTextException;
import dev.metallbj.config.IpRange;
import dev.metallbj.config.Pool;
import dev.metallbj.config.address.AddressEntry;
import dev.metallbj.controller.SkippedRules;
import dev.metallbj.controller.allocator.AllocationError;
import dev.metallbj.controller.allocator.AllocationRequest;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.allocator.Assignment;
import dev.metallbj.controller.allocator.Families;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.allocator.ServicePort;
import dev.metallbj.controller.allocator.SharingKey;
import dev.metallbj.runtime.metrics.ClientMetrics;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.vectors.Vectors;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Compares the series and comments of a scrape with each stage of {@code metrics-controller.txt}. */
class ControllerMetricsVectorsTest {

    private static final SkippedRules SKIPPED = new SkippedRules("metrics-controller.txt");
    private static final String NEVER_SET =
            "services_allocated_total is set only by this controller (line not compared)";
    private static final String USERS_NAME =
            "addresses_in_use, an alias for existing dashboards, is not in MetalLB (line not compared)";

    /** Matches the lists in headings, such as {@code a and b (details)}. */
    private static final Pattern LISTED = Pattern.compile("((?:[\\w-]+, )*[\\w-]+ and )?([\\w-]+) \\(([^)]*)\\)");

    private final Metrics metrics = new Metrics();
    private final Allocator allocator = new Allocator();
    private final AllocatorMetrics shown = declare(metrics);
    private final Map<String, Pool> pools = new TreeMap<>();

    @Test
    void everyStageMatchesMetalLb() throws IOException, InvalidTextException {
        String[] stages = Vectors.text("metrics-controller.txt").split("(?m)^### ", -1);
        assertTrue(stages[0].isEmpty() && stages.length > 1, "stages, and nothing before the first");
        for (String stage : List.of(stages).subList(1, stages.length)) {
            int end = stage.indexOf('\n');
            perform(stage.substring(stage.indexOf(": ") + 2, end));
            compare(stage.substring(0, end), stage.substring(end + 1));
        }
        SKIPPED.print();
    }

    private static AllocatorMetrics declare(Metrics metrics) {
        ClientMetrics client = new ClientMetrics(metrics);
        assertEquals(ClientMetrics.class, client.getClass());
        return new AllocatorMetrics(metrics);
    }

    /** Performs the actions that a stage's heading describes. */
    private void perform(String heading) throws InvalidTextException {
        if (heading.startsWith("pools ")) {
            for (MatchResult pool : LISTED.matcher(heading).results().toList()) {
                pools.put(
                        pool.group(2), pool(pool.group(2), List.of(pool.group(3).split(", "))));
            }
        } else if (heading.startsWith("pool ")) {
            pools.remove(heading.split(" ")[1]);
        } else if (heading.startsWith("all pools removed")) {
            pools.clear();
        } else if (heading.startsWith("services ")) {
            LISTED.matcher(heading).results().forEach(this::assign);
        } else if (heading.startsWith("service ")) {
            allocator.unassign(new ServiceKey("shop", heading.split(" ")[1]));
        } else {
            assertEquals("nothing configured yet", heading);
        }
        allocator.setPools(List.copyOf(pools.values()), Map.of());
        Matcher waiting = Pattern.compile("([\\w-]+) waits for the unknown pool ([\\w-]+)")
                .matcher(heading);
        while (waiting.find()) {
            AllocationRequest applicant = applicant(waiting.group(1), "", 80);
            assertInstanceOf(
                    AllocationError.class,
                    take(allocator, allocator.findInPool(applicant, Families.IPV4, waiting.group(2))),
                    heading);
        }
    }

    /** Assigns IPs to a list of Services, using the pool, families and sharing key in its details. */
    private void assign(MatchResult listed) {
        List<String> words = List.of(listed.group(3).split("\\W+"));
        String pool = words.stream().filter(pools::containsKey).findFirst().orElseThrow();
        Families families = words.contains("dual") ? Families.DUAL : Families.IPV4;
        String key = words.contains("key") ? words.get(words.indexOf("key") + 1) : "";
        int port = 80;
        for (String name :
                (listed.group(1) == null ? listed.group(2) : listed.group(1) + listed.group(2)).split(", | and ")) {
            assertInstanceOf(
                    Assignment.class,
                    take(allocator, allocator.findInPool(applicant(name, key, port++), families, pool)));
        }
    }

    private void compare(String heading, String scraped) throws IOException {
        shown.update(allocator.counters());
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        metrics.writeTo(out);
        NavigableSet<String> lines = new TreeSet<>();
        Vectors.comparableScrape(out.toString(StandardCharsets.UTF_8), scraped)
                .lines()
                .filter(line -> isCompared(line))
                .forEach(lines::add);
        NavigableSet<String> wanted = new TreeSet<>(scraped.lines().toList());
        wanted.removeIf(line -> line.startsWith("# EVENT"));
        assertEquals(String.join("\n", wanted), String.join("\n", lines), heading);
    }

    private static boolean isCompared(String line) {
        if (line.contains("metallb_allocator_services_allocated_total")) {
            SKIPPED.count(NEVER_SET);
            return false;
        }
        if (line.contains("metallb_allocator_addresses_in_use{")
                || line.contains("metallb_allocator_addresses_in_use ")) {
            SKIPPED.count(USERS_NAME);
            return false;
        }
        return true;
    }

    private static AllocationRequest applicant(String name, String sharingKey, int port) {
        return new AllocationRequest(
                new ServiceKey("shop", name),
                Map.of(),
                List.of(new ServicePort("TCP", port)),
                new SharingKey(sharingKey, ""));
    }

    /** @param details its addresses and non-default settings */
    private static Pool pool(String name, List<String> details) throws InvalidTextException {
        List<IpRange> ranges = new ArrayList<>();
        for (String entry : details) {
            if (!entry.equals("avoidBuggyIPs") && !entry.equals("autoAssign false")) {
                ranges.add(AddressEntry.parse(entry));
            }
        }
        boolean autoAssign = !details.contains("autoAssign false");
        return new Pool(name, Map.of(), ranges, autoAssign, details.contains("avoidBuggyIPs"), Optional.empty());
    }
}
