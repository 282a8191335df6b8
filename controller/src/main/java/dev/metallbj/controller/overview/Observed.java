package dev.metallbj.controller.overview;

import dev.metallbj.config.Config;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.overview.seen.Installation;
import dev.metallbj.controller.overview.seen.MissingRight;
import dev.metallbj.controller.overview.seen.SeenAnnouncement;
import dev.metallbj.controller.overview.seen.SeenBgp;
import dev.metallbj.controller.overview.seen.SeenEvent;
import dev.metallbj.controller.overview.seen.SeenNode;
import dev.metallbj.controller.overview.seen.SeenPool;
import dev.metallbj.controller.overview.seen.SeenService;
import dev.metallbj.controller.overview.seen.SeenSpeaker;
import dev.metallbj.controller.overview.seen.SeenState;
import dev.metallbj.election.Endpoints;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Everything that is known of a cluster at one moment. Its maps may be views of what goes on changing: they are read at once, and not kept.
 *
 * @param time of the looking
 * @param installation this controller and its surroundings
 * @param nodes by their names
 * @param speakers their Pods, by node; of several on a node the one that counts
 * @param config pools and advertisements in force
 * @param pools how full each one is, by name; none of those whose status says nothing yet
 * @param services of type LoadBalancer that this installation serves
 * @param announcements by Service, as its speakers report them; several while an address moves
 * @param states the speakers' ConfigurationStates, by node, of nodes that are gone too; the controller's by the empty text
 * @param events the last ones of this installation, newest first; at most a thousand, and the same object as long as they are the same
 * @param endpoints only of Services that were asked for
 * @param missing what may not be read, so that its part here is empty
 * @param bgp peers, sessions and routes
 */
public record Observed(
        Instant time,
        Installation installation,
        Map<String, SeenNode> nodes,
        Map<String, SeenSpeaker> speakers,
        Config config,
        Map<String, SeenPool> pools,
        Map<ServiceKey, SeenService> services,
        Map<ServiceKey, List<SeenAnnouncement>> announcements,
        Map<String, SeenState> states,
        List<SeenEvent> events,
        Map<ServiceKey, Endpoints> endpoints,
        List<MissingRight> missing,
        SeenBgp bgp) {

    /** Whether speakers' reports about who announces can be read; otherwise {@link #announcements} is empty and says nothing. */
    public boolean knowsAnnouncements() {
        return missing.stream().noneMatch(right -> right.part().equals(MissingRight.ANNOUNCEMENTS));
    }

    /** The same with the endpoints of some Services. */
    public Observed withEndpoints(Map<ServiceKey, Endpoints> some) {
        return with(events, some);
    }

    /** The same with other Events. */
    public Observed withEvents(List<SeenEvent> others) {
        return with(others, endpoints);
    }

    private Observed with(List<SeenEvent> otherEvents, Map<ServiceKey, Endpoints> otherEndpoints) {
        return new Observed(
                time,
                installation,
                nodes,
                speakers,
                config,
                pools,
                services,
                announcements,
                states,
                otherEvents,
                otherEndpoints,
                missing,
                bgp);
    }
}
