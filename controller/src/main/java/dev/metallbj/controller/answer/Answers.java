package dev.metallbj.controller.answer;

import dev.metallbj.config.HomeNode;
import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.answer.Answer.Exit;
import dev.metallbj.controller.answer.Block.Line;
import dev.metallbj.controller.answer.Block.Listing;
import dev.metallbj.controller.answer.Block.Plain;
import dev.metallbj.controller.answer.Block.Remedy;
import dev.metallbj.controller.answer.Block.Table;
import dev.metallbj.controller.overview.Finding;
import dev.metallbj.controller.overview.Level;
import dev.metallbj.controller.overview.Moves;
import dev.metallbj.controller.overview.NodeRows;
import dev.metallbj.controller.overview.Observed;
import dev.metallbj.controller.overview.Overview;
import dev.metallbj.controller.overview.Picture;
import dev.metallbj.controller.overview.Words;
import dev.metallbj.controller.overview.bgp.Routing;
import dev.metallbj.controller.overview.bgp.Sessions;
import dev.metallbj.controller.overview.election.Electorate;
import dev.metallbj.controller.overview.row.Health;
import dev.metallbj.controller.overview.row.Move;
import dev.metallbj.controller.overview.row.NodeRow;
import dev.metallbj.controller.overview.row.NodeRow.Link;
import dev.metallbj.controller.overview.row.PoolRow;
import dev.metallbj.controller.overview.row.ServiceRow;
import dev.metallbj.controller.overview.row.SessionChange;
import dev.metallbj.controller.overview.seen.SeenNode;
import dev.metallbj.controller.overview.seen.SeenRoute;
import dev.metallbj.controller.overview.seen.SeenService;
import dev.metallbj.election.Decision.Excluded;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Answers questions about one moment. */
public final class Answers {
    private final Observed seen;
    private final List<Finding> findings;
    private final Stories stories;

    /** @param findings what is wrong at that moment */
    public Answers(Observed seen, List<Finding> findings) {
        this.seen = seen;
        this.findings = List.copyOf(findings);
        this.stories = new Stories(seen);
    }

    /** How it is: the worst first. */
    public record Status(
            Health health,
            List<ServiceRow> problems,
            List<Finding> findings,
            List<NodeRow> nodes,
            List<PoolRow> pools) {}

    /** Is all well; if not, what first. */
    public Answer status() {
        Picture picture = Overview.of(seen, findings);
        List<ServiceRow> problems = picture.services().stream()
                .filter(row -> row.level() != Level.OK)
                .sorted(Comparator.comparing(ServiceRow::level).reversed().thenComparing(ServiceRow::name))
                .toList();
        List<NodeRow> nodes = picture.nodes().stream()
                .sorted(Comparator.comparing(NodeRow::name))
                .toList();
        List<PoolRow> pools = picture.pools().stream()
                .sorted(Comparator.comparing(PoolRow::name))
                .toList();
        List<Block> text = new ArrayList<>();
        text.add(new Line(picture.health().level(), picture.health().headline()));
        text.addAll(services(problems));
        text.addAll(findings());
        text.add(new Table(
                "",
                List.of("NODE", "STATE", "ADDRESSES", "INTERFACES", "SPEAKER", "NOTE"),
                nodes.stream().map(Answers::cells).toList()));
        text.addAll(BgpText.sessions(Sessions.all(seen), this::age));
        if (!pools.isEmpty()) {
            text.add(new Table(
                    "",
                    List.of("POOL", "IPV4 USED", "FREE", "IPV6 USED", "FREE", "ADDRESSES", "NOTE"),
                    pools.stream().map(Answers::cells).toList()));
        }
        return new Answer(
                exit(picture.health().level()), new Status(picture.health(), problems, findings, nodes, pools), text);
    }

    private static Exit exit(Level level) {
        return level == Level.ERROR ? Exit.WRONG : Exit.WELL;
    }

    /** Thousands may have the same problem: each is told once, with the first of them. */
    private static List<Block> services(List<ServiceRow> problems) {
        TreeMap<String, List<ServiceRow>> alike = new TreeMap<>();
        for (ServiceRow row : problems) {
            alike.computeIfAbsent(
                            row.level().compareTo(Level.ERROR) + row.state().toString() + row.text(),
                            _ -> new ArrayList<>())
                    .add(row);
        }
        List<Block> blocks = new ArrayList<>();
        for (List<ServiceRow> rows : alike.values()) {
            ServiceRow first = rows.getFirst();
            String names = Words.list(rows.stream().map(ServiceRow::name).toList());
            blocks.add(new Line(first.level(), names + ": " + first.text()));
            blocks.add(new Remedy(first.remedy()));
        }
        return blocks;
    }

    private List<Block> findings() {
        List<Block> blocks = new ArrayList<>();
        findings.stream()
                .sorted(Comparator.comparing(Finding::level).reversed())
                .forEach(one -> {
                    blocks.add(new Line(one.level(), one.title() + ", " + one.about() + ": " + one.text()));
                    blocks.add(new Remedy(one.remedy()));
                });
        return blocks;
    }

    private static List<String> cells(NodeRow row) {
        return List.of(
                row.name(),
                row.state().toString(),
                Integer.toString(row.addresses()),
                String.join(
                        ",",
                        row.links().stream().filter(Link::up).map(Link::name).toList()),
                row.speaker()
                        .map(one -> one.ready() ? one.version().isEmpty() ? "ready" : one.version() : "not ready")
                        .orElse(""),
                row.text());
    }

    private static List<String> cells(PoolRow row) {
        return List.of(
                row.name(),
                row.ipv4().map(use -> Long.toString(use.used())).orElse(""),
                row.ipv4().map(use -> free(use.free())).orElse(""),
                row.ipv6().map(use -> Long.toString(use.used())).orElse(""),
                row.ipv6().map(use -> free(use.free())).orElse(""),
                Words.list(row.ranges()),
                row.text());
    }

    private static String free(long addresses) {
        return addresses == Long.MAX_VALUE ? "2^63 or more" : Long.toString(addresses);
    }

    /** Everything that can be wrong, checked. */
    public Answer doctor() {
        List<Block> text = new ArrayList<>();
        Level worst = Level.OK;
        for (Finding finding : findings) {
            worst = worst.or(finding.level());
        }
        text.add(
                findings.isEmpty()
                        ? new Line(Level.OK, "Nothing is wrong.")
                        : new Line(worst, Words.count(findings.size(), "finding") + "."));
        text.addAll(findings());
        return new Answer(findings.isEmpty() ? Exit.WELL : Exit.WRONG, findings, text);
    }

    /** Who has an address. */
    public record Who(String address, String text, List<Holder> services) {}

    /** A Service that has it, who answers in layer 2 (empty where nobody does), and the routes that BGP peers have. */
    public record Holder(
            String service, String node, List<Link> links, Optional<Instant> since, List<SeenRoute> routes) {}

    /** Which Service, node, interface and MAC; since when. */
    public Answer who(IpAddress address) {
        List<Holder> holders = new ArrayList<>();
        for (SeenService service : stories.having(address)) {
            ServiceRow row = stories.row(service);
            List<Link> links = NodeRows.links(row.node(), seen).stream()
                    .filter(link -> row.links().isEmpty() || row.links().contains(link.name()))
                    .toList();
            holders.add(new Holder(row.name(), row.node(), links, row.since(), new Routing(service, seen).sent()));
        }
        if (holders.isEmpty()) {
            String free = stories.ofFree(address);
            return new Answer(
                    Exit.WRONG, new Who(address.toString(), free, List.of()), List.of(new Line(Level.WARNING, free)));
        }
        Holder first = holders.getFirst();
        boolean isAnswered = !first.node().isEmpty();
        List<String> routedBy = holders.stream()
                .flatMap(one -> one.routes().stream())
                .map(SeenRoute::node)
                .distinct()
                .toList();
        if (!isAnswered && !routedBy.isEmpty()) {
            String routed = address + " is announced by BGP from " + Words.sorted(routedBy) + ".";
            return new Answer(
                    Exit.WELL,
                    new Who(address.toString(), routed, holders),
                    both(List.of(new Line(Level.OK, routed)), BgpText.routes(holders)));
        }
        String title = isAnswered
                ? first.node() + " answers for " + address + "."
                : seen.knowsAnnouncements()
                        ? "Nobody answers for " + address + "."
                        : "Who answers for " + address + " is not known.";
        List<List<String>> rows = holders.stream()
                .map(one -> List.of(
                        one.service(),
                        one.node(),
                        String.join(",", one.links().stream().map(Link::name).toList()),
                        String.join(",", one.links().stream().map(Link::mac).toList()),
                        one.since().map(this::age).orElse("")))
                .toList();
        return new Answer(
                isAnswered ? Exit.WELL : Exit.WRONG,
                new Who(address.toString(), title, holders),
                both(
                        List.of(
                                new Line(isAnswered ? Level.OK : Level.ERROR, title),
                                new Table("", List.of("SERVICE", "NODE", "INTERFACE", "MAC", "SINCE"), rows)),
                        BgpText.routes(holders)));
    }

    private static <T> List<T> both(List<? extends T> first, List<? extends T> second) {
        return Stream.<T>concat(first.stream(), second.stream()).toList();
    }

    /** As {@code kubectl} does it: {@code 5m}, {@code 3h}, {@code 12d}. */
    private String age(Instant since) {
        Duration age = Duration.between(since, seen.time());
        if (age.toMinutes() < 2) {
            return Math.max(0, age.toSeconds()) + "s";
        }
        return age.toHours() < 2 ? age.toMinutes() + "m" : age.toDays() < 2 ? age.toHours() + "h" : age.toDays() + "d";
    }

    /** Why a Service has no address, or nobody answers, or why there. */
    public Answer why(ServiceKey service) throws WrongQuestion {
        return story(stories.of(stories.service(service)));
    }

    /** All about a node. */
    public Answer node(String name) throws WrongQuestion {
        return story(stories.of(stories.node(name)));
    }

    /** All about the Service that has an address. */
    public Answer address(IpAddress address) throws WrongQuestion {
        List<SeenService> having = stories.having(address);
        if (having.isEmpty()) {
            throw WrongQuestion.unknown(stories.ofFree(address));
        }
        return story(stories.of(having.getFirst()));
    }

    private Answer story(Story story) {
        List<Block> text = new ArrayList<>();
        text.add(new Line(story.level(), story.title()));
        if (!story.text().isEmpty()) {
            text.add(new Line(story.level(), story.text()));
        }
        if (!story.remedy().isEmpty()) {
            text.add(new Remedy(story.remedy()));
        }
        text.add(new Listing(
                "",
                story.facts().stream()
                        .map(fact -> fact.name() + ": " + fact.value())
                        .toList()));
        if (!story.rules().isEmpty()) {
            text.add(new Listing("Why there", story.rules()));
        }
        if (!story.others().isEmpty()) {
            text.add(new Listing(
                    "Why not elsewhere",
                    story.others().stream()
                            .map(other -> other.node() + ": " + other.text())
                            .toList()));
        }
        if (!story.events().isEmpty()) {
            text.add(new Listing(
                    "Events",
                    story.events().stream()
                            .map(event -> age(event.time()) + " ago: " + event.reason() + ": " + event.text())
                            .toList()));
        }
        return new Answer(exit(story.level()), story, text);
    }

    /** What would move, and where to, if this node were drained or died. */
    public Answer whatIf(String node) throws WrongQuestion {
        stories.node(node);
        List<ServiceRow> rows = seen.services().values().stream()
                .map(stories::row)
                .filter(row -> row.node().equals(node))
                .sorted(Comparator.comparing(ServiceRow::name))
                .toList();
        List<SeenService> services = new ArrayList<>();
        for (ServiceRow row : rows) {
            services.add(stories.service(key(row)));
        }
        WhatIf whatIf = WhatIf.of(node, rows, services, seen);
        Exit exit = whatIf.leavesSomeSilent() || whatIf.takesLastRoute() ? Exit.WRONG : Exit.WELL;
        if (rows.isEmpty() && !whatIf.routes().isEmpty()) {
            return new Answer(exit, whatIf, BgpText.whatIf(whatIf));
        }
        if (rows.isEmpty()) {
            return new Answer(
                    Exit.WELL,
                    whatIf,
                    List.of(new Line(Level.OK, "Nothing would move: " + node + " answers for no address.")));
        }
        boolean isSilent = whatIf.leavesSomeSilent();
        return new Answer(
                exit,
                whatIf,
                both(
                        List.of(
                                new Line(
                                        isSilent ? Level.ERROR : Level.OK,
                                        Words.count(rows.size(), "Service") + " would move"
                                                + (isSilent ? ", and nobody would answer for some." : ".")),
                                new Table(
                                        "",
                                        List.of("SERVICE", "ADDRESSES", "IF DRAINED", "IF DEAD"),
                                        whatIf.moves().stream()
                                                .map(line -> List.of(
                                                        line.service(),
                                                        String.join(",", line.addresses()),
                                                        nobody(line.drained()),
                                                        nobody(line.dead())))
                                                .toList())),
                        BgpText.whatIf(whatIf)));
    }

    private static String nobody(String node) {
        return node.isEmpty() ? "nobody" : node;
    }

    private static ServiceKey key(ServiceRow row) {
        int slash = row.name().indexOf('/');
        return new ServiceKey(row.name().substring(0, slash), row.name().substring(slash + 1));
    }

    /** The last moves, then the last changes of BGP sessions. */
    public Answer history() {
        List<Move> moves = Moves.of(seen);
        List<SessionChange> changes = Sessions.changes(seen);
        if (moves.isEmpty() && !changes.isEmpty()) {
            return new Answer(Exit.WELL, changes, BgpText.changes(changes));
        }
        if (moves.isEmpty()) {
            return new Answer(
                    Exit.WELL,
                    moves,
                    List.of(new Line(Level.OK, "No address has moved in the time that the API server keeps Events.")));
        }
        return new Answer(
                Exit.WELL,
                both(moves, changes),
                both(
                        List.of(new Table(
                                "",
                                List.of("TIME", "SERVICE", "ADDRESSES", "FROM", "TO", "CAUSE", "UNANSWERED"),
                                moves.stream()
                                        .map(move -> List.of(
                                                move.time()
                                                        .truncatedTo(ChronoUnit.SECONDS)
                                                        .toString(),
                                                move.service(),
                                                String.join(",", move.addresses()),
                                                move.from(),
                                                move.to(),
                                                move.cause(),
                                                move.silentMillis() == 0 ? "" : move.silentMillis() + "ms"))
                                        .toList())),
                        BgpText.changes(changes)));
    }

    /** The command that brings a Service to a node; {@code kubectl}'s arguments. */
    public Answer move(ServiceKey key, String name) throws WrongQuestion {
        SeenService service = stories.service(key);
        SeenNode node = stories.node(name);
        Optional<String> obstacle = obstacle(service, node);
        if (obstacle.isPresent()) {
            return new Answer(
                    Exit.WRONG,
                    List.of(),
                    List.of(new Line(Level.ERROR, key + " cannot move to " + name + ": " + obstacle.get())));
        }
        String command = "annotate service " + key.name() + " -n " + key.namespace() + " --overwrite "
                + HomeNode.ANNOTATION + "=" + name;
        return new Answer(Exit.WELL, List.of(command), List.of(new Plain(command)));
    }

    private Optional<String> obstacle(SeenService service, SeenNode node) {
        if (service.addresses().isEmpty()) {
            return Optional.of("it has no address yet");
        }
        if (new Routing(service, seen).isBgpOnly()) {
            return Optional.of(
                    "moving is for layer 2, and it is announced only by BGP, where the routers choose the node");
        }
        Electorate electorate = Electorate.of(seen);
        for (Excluded excluded : electorate.excluded(service)) {
            if (excluded.nodes().contains(node.name())) {
                return Optional.of(excluded.rule().toString());
            }
        }
        Optional<String> winner = electorate
                .decide(service.withHome(new HomeNode(node.name(), Long.MAX_VALUE)))
                .winnerIfAny();
        return winner.filter(other -> !other.equals(node.name()))
                .map(other -> "other rules come first, and they prefer " + other);
    }
}
