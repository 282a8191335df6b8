package dev.metallbj.memberlist.simulation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * Generates the tables of docs/development/gossip.md.
 *
 * <p>{@code make simulation} prints them, and {@code DOCS=1} writes them into the page, between the comments
 * "simulation NAME" and "end". The table "candidates" is only printed.
 */
public final class SimulationTables {
    private static final long SEED = 1;
    private static final double LOSS = 0.01;
    private static final List<String> PUBLISHED = List.of("detection", "partition", "alarms", "sizes");

    /** The page omits the slow profiles, and the lower packet loss under load. */
    private static final String UNPUBLISHED_ROWS = "(?m)^\\| ([lw]an|.* busy \\| 1%) \\|.*\\R";

    private SimulationTables() {}

    /**
     * Generates the requested tables.
     *
     * @param args the page to update or {@code -}, followed by the table names; all tables if there are none
     */
    public static void main(String[] args) throws IOException {
        Path page = Path.of(args[0]);
        List<String> wanted = List.of(args).subList(1, args.length);
        for (String name : List.of("detection", "partition", "candidates", "alarms", "sizes")) {
            if (wanted.isEmpty() || wanted.contains(name)) {
                String table = table(name);
                System.out.println(table);
                if (!args[0].equals("-") && PUBLISHED.contains(name)) {
                    String published = table.replaceAll(UNPUBLISHED_ROWS, "");
                    Files.writeString(page, replaceTable(Files.readString(page), name, published));
                }
            }
        }
    }

    private static String replaceTable(String text, String name, String table) {
        String start = "<!-- simulation " + name + " -->\n";
        int from = text.indexOf(start);
        if (from < 0) {
            throw new IllegalArgumentException("the page has no line " + start.strip());
        }
        int to = text.indexOf("<!-- end -->", from);
        return text.substring(0, from) + start + "\n" + table + "\n" + text.substring(to);
    }

    private static String table(String name) {
        return switch (name) {
            case "detection" -> detection();
            case "alarms" -> alarms();
            case "candidates" -> candidates();
            case "sizes" -> sizes();
            default -> partitions();
        };
    }

    private static String detection() {
        StringBuilder table = new StringBuilder(
                        "| profile | members | failure | p50 (s) | p99 (s) | max (s) | runs |\n")
                .append("|---|---|---|---|---|---|---|\n");
        for (Profile profile : List.of(Profile.FAST, Profile.LAN, Profile.WAN)) {
            boolean fast = profile.isChosen();
            for (int size : List.of(3, 10, 100)) {
                int runs = (fast ? 3000 : 300) / (size == 3 ? 3 : size);
                row(
                        table,
                        profile,
                        size,
                        "power cut",
                        Load.NONE,
                        DetectionBenchmark.Fault.POWER_CUT,
                        fast ? Math.max(200, runs) : runs);
                row(table, profile, size, "process killed", Load.NONE, DetectionBenchmark.Fault.KILLED, runs);
                if (fast) {
                    row(table, profile, size, "process paused", Load.NONE, DetectionBenchmark.Fault.STOPPED, runs / 10);
                    row(
                            table,
                            profile,
                            size,
                            "power cut, all others busy",
                            Load.ALL_BUSY,
                            DetectionBenchmark.Fault.POWER_CUT,
                            runs / 3);
                }
            }
        }
        return table.toString();
    }

    private static void row(
            StringBuilder table,
            Profile profile,
            int size,
            String what,
            Load load,
            DetectionBenchmark.Fault fault,
            int runs) {
        Durations times = new DetectionBenchmark(size, profile.parameters(), LOSS, load, fault).measure(runs, SEED);
        table.append("| %s | %d | %s | %s | %s | %s | %,d |%n"
                .formatted(
                        profile.name(),
                        size,
                        what,
                        seconds(times.quantile(0.5)),
                        seconds(times.quantile(0.99)),
                        seconds(times.quantile(1)),
                        times.count()));
    }

    private static String alarms() {
        StringBuilder table = new StringBuilder(
                        "| profile | members | load | loss | hours | false deaths | suspicions/h | packets/s | bytes/s | max bytes/s |\n")
                .append("|---|---|---|---|---|---|---|---|---|---|\n");
        for (Profile profile : List.of(Profile.FAST, Profile.LAN, Profile.WAN)) {
            for (int size : List.of(3, 10, 100)) {
                for (Load load : Load.values()) {
                    for (double loss : new double[] {0.01, 0.05}) {
                        Duration time = Duration.ofMinutes(size == 100 ? 3 : 60);
                        GroupStatistics seen = GroupStatistics.of(size, profile.parameters(), loss, load, time, SEED);
                        table.append(String.format(
                                Locale.ROOT,
                                "| %s | %d | %s | %.0f%% | %.1f | %d | %,.0f | %.1f | %,.0f | %,.0f |%n",
                                profile.name(),
                                size,
                                describe(load),
                                100 * loss,
                                seen.hours(),
                                seen.falseDeaths(),
                                seen.suspicionsPerHour(),
                                seen.packetsSent(),
                                seen.bytesSent(),
                                seen.mostBytes()));
                    }
                }
            }
        }
        return table.toString();
    }

    private static String sizes() {
        StringBuilder table = new StringBuilder(
                        "| members | detection p50 (s) | detection max (s) | runs | packets/s | bytes/s | max bytes/s | false deaths | memory per member (KiB) |\n")
                .append("|---|---|---|---|---|---|---|---|---|\n");
        for (String members :
                System.getProperty("simulation.members", "100,1000").split(",")) {
            int size = Integer.parseInt(members);
            long before = usedBytes();
            Simulation simulation = Simulation.started(size, Profile.FAST.parameters(), SEED);
            simulation.network().lose(LOSS);
            GroupStatistics seen = GroupStatistics.of(simulation, Duration.ofSeconds(20));
            long each = (usedBytes() - before) / size;
            // The hosts stay down, because a group of 1,000 needs 80 virtual seconds to settle after each restart.
            Durations times = new Durations();
            for (Host host : simulation.hosts().subList(0, 5)) {
                host.cutPower();
                times.add(simulation.untilDeclaredDead(host, Duration.ofSeconds(30)));
                simulation.run(Duration.ofSeconds(1));
            }
            table.append(String.format(
                    Locale.ROOT,
                    "| %,d | %s | %s | %d | %.1f | %,.0f | %,.0f | %d | %,d |%n",
                    simulation.hosts().size(),
                    seconds(times.quantile(0.5)),
                    seconds(times.quantile(1)),
                    times.count(),
                    seen.packetsSent(),
                    seen.bytesSent(),
                    seen.mostBytes(),
                    seen.falseDeaths(),
                    each >> 10));
        }
        return table.toString();
    }

    private static long usedBytes() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    private static String candidates() {
        StringBuilder table = new StringBuilder(
                        "| interval / timeout / mult / gossip | 3: p50, p99, max | 10: p50, p99, max "
                                + "| 100: p50, p99, max | 3, all busy: p50, max | false deaths/h | suspicions/h | packets/s, 3 / 10 / 100 "
                                + "| bytes/s, 3 / 10 / 100 |\n")
                .append("|---|---|---|---|---|---|---|---|---|\n");
        for (Profile profile : Profile.CANDIDATES) {
            Durations[] times = new Durations[] {
                powerCuts(profile, 3, Load.NONE, 1000),
                powerCuts(profile, 10, Load.NONE, 300),
                powerCuts(profile, 100, Load.NONE, 40)
            };
            Durations busy = powerCuts(profile, 3, Load.ALL_BUSY, 200);
            GroupStatistics[] calm = new GroupStatistics[] {
                observed(profile, 3, Load.NONE, 0.01, 10),
                observed(profile, 10, Load.NONE, 0.01, 10),
                observed(profile, 100, Load.NONE, 0.01, 1)
            };
            GroupStatistics stressed = observed(profile, 10, Load.BUSY, 0.05, 240);
            table.append(String.format(
                    Locale.ROOT,
                    "| %s | %s | %s | %s | %s, %s | %.1f | %,.0f | %.0f / %.0f / %.0f | %,.0f / %,.0f / %,.0f |%n",
                    profile.isChosen() ? "**" + profile.name() + "**" : profile.name(),
                    quantiles(times[0]),
                    quantiles(times[1]),
                    quantiles(times[2]),
                    millis(busy.quantile(0.5)),
                    millis(busy.quantile(1)),
                    stressed.falseDeaths() / stressed.hours(),
                    stressed.suspicionsPerHour(),
                    calm[0].packetsSent(),
                    calm[1].packetsSent(),
                    calm[2].packetsSent(),
                    calm[0].bytesSent(),
                    calm[1].bytesSent(),
                    calm[2].bytesSent()));
        }
        return table.toString();
    }

    private static Durations powerCuts(Profile profile, int size, Load load, int runs) {
        return new DetectionBenchmark(size, profile.parameters(), LOSS, load, DetectionBenchmark.Fault.POWER_CUT)
                .measure(runs, SEED);
    }

    private static GroupStatistics observed(Profile profile, int size, Load load, double loss, int minutes) {
        return GroupStatistics.of(size, profile.parameters(), loss, load, Duration.ofMinutes(minutes), SEED);
    }

    private static String partitions() {
        StringBuilder table = new StringBuilder(
                "| profile | members | p50 (s) | p99 (s) | max (s) | runs |\n|---|---|---|---|---|---|\n");
        for (int size : List.of(3, 10, 100)) {
            Durations times =
                    PartitionBenchmark.measure(size, Profile.FAST.parameters(), LOSS, size == 100 ? 20 : 200, SEED);
            table.append("| fast | %d | %s | %s | %s | %,d |%n"
                    .formatted(
                            size,
                            seconds(times.quantile(0.5)),
                            seconds(times.quantile(0.99)),
                            seconds(times.quantile(1)),
                            times.count()));
        }
        return table.toString();
    }

    private static String describe(Load load) {
        return switch (load) {
            case NONE -> "none";
            case BUSY -> "some busy";
            case ALL_BUSY -> "all busy";
        };
    }

    private static String quantiles(Durations times) {
        return millis(times.quantile(0.5)) + ", " + millis(times.quantile(0.99)) + ", " + millis(times.quantile(1));
    }

    private static String millis(Duration duration) {
        return String.valueOf(duration.toMillis());
    }

    private static String seconds(Duration duration) {
        return String.format(Locale.ROOT, "%.2f", duration.toMillis() / 1000.0);
    }
}
