package dev.metallbj.controller.overview;

import dev.metallbj.controller.overview.bgp.Routing;
import dev.metallbj.controller.overview.election.Electorate;
import dev.metallbj.controller.overview.election.Silence;
import dev.metallbj.controller.overview.row.ServiceRow;
import dev.metallbj.controller.overview.row.ServiceRow.State;
import dev.metallbj.controller.overview.seen.SeenAnnouncement;
import dev.metallbj.controller.overview.seen.SeenNode;
import dev.metallbj.controller.overview.seen.SeenService;
import dev.metallbj.controller.overview.seen.SeenSpeaker;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** What is shown of Services, each by itself. */
public final class ServiceRows {
    /** What a Service lacks, and what helps. */
    private record Lack(String text, String remedy) {
        /** The controller's words end with what helps, in a sentence of its own. */
        static Lack of(SeenService service) {
            String words = service.waitsFor();
            int end = words.lastIndexOf(". ");
            return end < 0
                    ? new Lack(words, remedy(service.reason()))
                    : new Lack(words.substring(0, end + 1), words.substring(end + 2));
        }

        private static String remedy(String reason) {
            return switch (reason) {
                case "AddressInUse" ->
                    "Ask for another address, or give both Services the same annotation metallb.io/allow-shared-ip.";
                case "UnknownPool" -> "Name a pool that exists in the annotation metallb.io/address-pool.";
                case "NotAllowed" -> "Ask for an address of a pool that is open to this Service.";
                case "NoPools" -> "Create an IPAddressPool.";
                case "Invalid" -> "Correct the Service.";
                default -> "Add addresses to a pool, or free one.";
            };
        }
    }

    private final Observed seen;
    private Optional<Electorate> electorate = Optional.empty();

    /** Of one moment. */
    public ServiceRows(Observed seen) {
        this.seen = seen;
    }

    /** Costs what one Service costs, unless nobody answers for it. */
    public ServiceRow of(SeenService service) {
        if (service.addresses().isEmpty()) {
            return waiting(service);
        }
        Optional<SeenAnnouncement> announcement = announcement(service, seen);
        Routing routing = new Routing(service, seen);
        List<String> routedBy = routing.nodes();
        Optional<Lack> cutOff = routing.cutOff().map(silence -> new Lack(silence.text(), silence.remedy()));
        if (announcement.isPresent() || !routedBy.isEmpty()) {
            return announced(service, announcement, routedBy, cutOff);
        }
        if (!seen.knowsAnnouncements()) {
            return row(service, Level.OK, State.UNKNOWN, new Lack("", ""));
        }
        Silence silence = routing.cutOff().orElseGet(() -> silence(service, routing));
        return row(service, silence.level(), State.SILENT, new Lack(silence.text(), silence.remedy()));
    }

    private Silence silence(SeenService service, Routing routing) {
        if (!seen.endpoints().containsKey(service.key())) {
            return new Silence(
                    Level.ERROR,
                    "No node answers for it.",
                    "Its Events and endpoints say why: kubectl describe service "
                            + service.key().name() + " -n " + service.key().namespace());
        }
        if (routing.isBgpOnly()) {
            return routing.silence();
        }
        // For all silent Services together: it takes a look at every node.
        Electorate present = electorate.orElseGet(() -> Electorate.of(seen));
        electorate = Optional.of(present);
        return Silence.of(service, present.decide(service), present, seen);
    }

    private static ServiceRow waiting(SeenService service) {
        return service.waitsFor().isEmpty()
                ? row(
                        service,
                        Level.WARNING,
                        State.WAITING,
                        new Lack(
                                "No controller has decided about it yet.",
                                "If it stays so, look at the log of the controller that leads."))
                : row(service, Level.ERROR, State.WAITING, Lack.of(service));
    }

    /** The latest, of a node that lives before others. */
    static Optional<SeenAnnouncement> announcement(SeenService service, Observed seen) {
        List<SeenAnnouncement> all = seen.announcements().getOrDefault(service.key(), List.of());
        if (all.size() == 1) {
            return isAlive(all.getFirst(), seen) ? Optional.of(all.getFirst()) : Optional.empty();
        }
        return all.stream().filter(one -> isAlive(one, seen)).max(Comparator.comparing(SeenAnnouncement::since));
    }

    /** What a dead node's speaker has reported last stays, until another one takes over. */
    private static boolean isAlive(SeenAnnouncement announcement, Observed seen) {
        SeenNode node = seen.nodes().get(announcement.node());
        return node == null ? seen.nodes().isEmpty() : node.isReady() || speaks(announcement.node(), seen);
    }

    private static boolean speaks(String node, Observed seen) {
        SeenSpeaker speaker = seen.speakers().get(node);
        return speaker != null && speaker.isReady();
    }

    private ServiceRow announced(
            SeenService service,
            Optional<SeenAnnouncement> announcement,
            List<String> routedBy,
            Optional<Lack> cutOff) {
        String node = announcement.map(SeenAnnouncement::node).orElse("");
        Lack lack = cutOff.orElse(new Lack("", ""));
        if (!service.waitsFor().isEmpty()) {
            lack = Lack.of(service);
        } else if (!node.isEmpty() && !seen.speakers().isEmpty() && !speaks(node, seen)) {
            lack = new Lack(
                    "The speaker of " + node + " is not ready, so other nodes answer in its name until it is back.",
                    "Look at the speaker's Pod there, if it does not come back by itself.");
        }
        return new ServiceRow(
                service.key().toString(),
                lack.text().isEmpty() ? Level.OK : Level.WARNING,
                State.ANNOUNCED,
                service.addresses(),
                service.pool(),
                node,
                announcement.map(SeenAnnouncement::links).orElse(List.of()),
                announcement.map(SeenAnnouncement::since),
                home(service),
                routedBy,
                lack.text(),
                lack.remedy());
    }

    private static ServiceRow row(SeenService service, Level level, State state, Lack lack) {
        return new ServiceRow(
                service.key().toString(),
                level,
                state,
                service.addresses(),
                service.pool(),
                "",
                List.of(),
                Optional.empty(),
                home(service),
                List.of(),
                lack.text(),
                lack.remedy());
    }

    private static String home(SeenService service) {
        return service.home().isPresent() ? service.home().get().name() : "";
    }
}
