package dev.metallbj.controller.overview.election;

import dev.metallbj.controller.overview.Level;
import dev.metallbj.controller.overview.Observed;
import dev.metallbj.controller.overview.seen.SeenService;
import dev.metallbj.controller.overview.seen.SeenSpeaker;
import dev.metallbj.election.Decision;
import dev.metallbj.election.Decision.Announce;
import dev.metallbj.election.Decision.Excluded;
import dev.metallbj.election.Decision.Nobody;
import dev.metallbj.election.Placement;
import dev.metallbj.election.ServiceView;
import dev.metallbj.election.UnannouncedText;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Why nobody answers for a Service that has an address.
 *
 * @param level a Service that has nothing to serve is meant to be silent
 * @param remedy what helps
 */
public record Silence(Level level, String text, String remedy) {

    /**
     * The reason, by the rules and by what is seen of the winner.
     *
     * @param decision what the rules say about the Service
     */
    public static Silence of(SeenService service, Decision decision, Electorate electorate, Observed seen) {
        return switch (decision) {
            case Announce announce -> ofWinner(announce.winner(), seen);
            case Nobody nobody ->
                electorate
                        .view(service)
                        .map(view -> ofNobody(service, view, nobody, seen))
                        .orElseGet(() -> new Silence(Level.ERROR, "It has no address.", ""));
        };
    }

    /** Of a Service that has nothing to serve. */
    public static Silence withoutEndpoints(SeenService service) {
        return new Silence(
                Level.WARNING,
                "It has no endpoint that can serve, so nobody answers for it.",
                "Start Pods that its selector matches, or make them ready: kubectl get endpointslices -n "
                        + service.key().namespace() + " -l kubernetes.io/service-name="
                        + service.key().name());
    }

    private static Silence ofWinner(String winner, Observed seen) {
        SeenSpeaker speaker = seen.speakers().get(winner);
        return new Silence(
                Level.ERROR,
                "By the rules " + winner + " answers for it, and its speaker does not say that it does.",
                speaker == null
                        ? "Look at the speaker of " + winner + "."
                        : "Look at its log: kubectl logs -n "
                                + seen.installation().namespace() + " " + speaker.pod());
    }

    private static Silence ofNobody(SeenService service, ServiceView view, Nobody nobody, Observed seen) {
        return switch (nobody.reason()) {
            case NO_ENDPOINTS -> withoutEndpoints(service);
            case IP_NOT_ALLOWED ->
                new Silence(
                        Level.ERROR,
                        "No IPAddressPool has its address, so no speaker announces it.",
                        "Add the address to a pool.");
            case NO_CANDIDATE, NO_MATCHING_ADVERTISEMENT, SHARED_IP_WITH_SERVICE_SELECTOR -> ofRule(view, nobody, seen);
        };
    }

    private static Silence ofRule(ServiceView view, Nobody nobody, Observed seen) {
        Optional<Placement> placement = Placement.of(seen.config(), view.ips());
        String text = UnannouncedText.of(view, placement, nobody);
        if (!nobody.excluded().isEmpty()) {
            String remedies = nobody.excluded().stream()
                    .map(Excluded::rule)
                    .map(rule -> rule.remedy())
                    .filter(remedy -> !remedy.isEmpty())
                    .collect(Collectors.joining("; "));
            return new Silence(
                    Level.ERROR,
                    sentence(text),
                    remedies.isEmpty() ? "Make one of these nodes able to." : sentence(remedies));
        }
        int colon = text.indexOf(": ");
        return colon < 0
                ? new Silence(Level.ERROR, sentence(text), "")
                : new Silence(Level.ERROR, sentence(text.substring(0, colon)), sentence(text.substring(colon + 2)));
    }

    /** With a capital letter and a full stop. */
    private static String sentence(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1) + (text.endsWith(".") ? "" : ".");
    }
}
