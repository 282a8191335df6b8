package dev.metallbj.speaker.bgp.state;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpFamily;
import dev.metallbj.speaker.bgp.routes.PathAttributes;
import dev.metallbj.speaker.bgp.wire.Message;
import dev.metallbj.speaker.bgp.wire.UpdateWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Holds the routes for one peer and tracks which of them still have to be sent (RFC 4271 section 3.2). Messages are
 * encoded only when the connection can take them, so a slow router gets the latest state and no backlog builds up.
 */
final class AdjRibOut {
    private final Map<IpFamily, Map<Cidr, PathAttributes>> routes = new EnumMap<>(IpFamily.class);
    private final Queue<Message> unsent = new ArrayDeque<>();
    private final Consumer<SessionWarning> warnings;
    private Set<Cidr> pending = new HashSet<>();
    private Optional<NegotiatedParameters> negotiated = Optional.empty();
    private boolean depreferred;

    AdjRibOut(Consumer<SessionWarning> warnings) {
        this.warnings = warnings;
    }

    void put(Cidr prefix, Optional<PathAttributes> attributes) {
        Map<Cidr, PathAttributes> ofFamily = routes(prefix.base().family());
        PathAttributes before =
                attributes.isPresent() ? ofFamily.put(prefix, attributes.get()) : ofFamily.remove(prefix);
        if (negotiated.isPresent() && !Optional.ofNullable(before).equals(attributes)) {
            pending.add(prefix);
        }
    }

    void deprefer(boolean wanted) {
        if (wanted != depreferred) {
            depreferred = wanted;
            refreshAll();
        }
    }

    void withdrawAll() {
        refreshAll();
        routes.clear();
    }

    void refresh(IpFamily family) {
        if (negotiated.isPresent()) {
            pending.addAll(routes(family).keySet());
        }
    }

    /** Queues all routes and then End-of-RIB for a newly established session. */
    void begin(NegotiatedParameters parameters) {
        negotiated = Optional.of(parameters);
        refreshAll();
        encode(parameters);
        parameters.families().forEach(family -> unsent.add(UpdateWriter.endOfRib(family)));
    }

    /** Sends a family again if its next hop has changed, or withdraws it if no next hop is left. */
    void changeNextHops(NegotiatedParameters next) {
        negotiated.ifPresent(before -> {
            for (IpFamily family : IpFamily.values()) {
                UpdateWriter oldWriter = before.writers().get(family);
                UpdateWriter newWriter = next.writers().get(family);
                if (newWriter != null && !newWriter.equals(oldWriter)) {
                    refresh(family);
                } else if (newWriter == null && oldWriter != null) {
                    // The pending prefixes include withdrawals that have not been sent yet.
                    refresh(family);
                    unsent.addAll(oldWriter.withdraw(pending.stream()
                            .filter(prefix -> prefix.base().family() == family)
                            .toList()));
                }
            }
            negotiated = Optional.of(next);
        });
    }

    /** Returns a warning for each family that has routes which the established session cannot send. */
    List<SessionWarning> unsentFamilies() {
        List<SessionWarning> found = new ArrayList<>();
        for (IpFamily family : IpFamily.values()) {
            if (negotiated.isPresent()
                    && !negotiated.get().writers().containsKey(family)
                    && !routes(family).isEmpty()) {
                found.add(SessionWarning.degraded(
                        family + " routes are not sent",
                        negotiated.get().families().contains(family)
                                ? "add an " + family
                                        + " address to the interface that faces the router, for use as the next hop"
                                : "enable " + family + " unicast for this neighbor on the router"));
            }
        }
        return found;
    }

    void end() {
        negotiated = Optional.empty();
        pending = new HashSet<>();
        unsent.clear();
    }

    Optional<Message> next() {
        if (unsent.isEmpty() && !pending.isEmpty()) {
            negotiated.ifPresent(this::encode);
        }
        return Optional.ofNullable(unsent.poll());
    }

    int wanted() {
        return routes(IpFamily.IPV4).size() + routes(IpFamily.IPV6).size();
    }

    int announced() {
        int count = 0;
        for (IpFamily family :
                negotiated.orElse(NegotiatedParameters.NONE).writers().keySet()) {
            count += routes(family).size();
        }
        return count;
    }

    private Map<Cidr, PathAttributes> routes(IpFamily family) {
        return routes.computeIfAbsent(family, _ -> new HashMap<>());
    }

    private void refreshAll() {
        refresh(IpFamily.IPV4);
        refresh(IpFamily.IPV6);
    }

    private void encode(NegotiatedParameters parameters) {
        for (IpFamily family : IpFamily.values()) {
            UpdateWriter writer = parameters.writers().get(family);
            if (writer != null) {
                encode(writer);
            }
        }
        pending = new HashSet<>();
    }

    private void encode(UpdateWriter writer) {
        Map<Cidr, PathAttributes> ofFamily = routes(writer.family());
        Map<PathAttributes, List<Cidr>> groups = new HashMap<>();
        List<Cidr> withdrawn = new ArrayList<>();
        for (Cidr prefix : pending) {
            PathAttributes attributes = ofFamily.get(prefix);
            if (attributes != null) {
                groups.computeIfAbsent(attributes, _ -> new ArrayList<>()).add(prefix);
            } else if (prefix.base().family() == writer.family()) {
                withdrawn.add(prefix);
            }
        }
        groups.forEach((attributes, prefixes) -> {
            PathAttributes sent = depreferred ? attributes.depreferred() : attributes;
            if (!unsent.addAll(writer.announce(prefixes, sent.localPref(), sent.asPathPrepend(), sent.communities()))) {
                warnings.accept(SessionWarning.degraded(
                        "routes with " + sent.communities().size()
                                + " communities are not sent, because they do not fit into a message",
                        "remove some communities from the BGPAdvertisements"));
                withdrawn.addAll(prefixes);
            }
        });
        // Withdraw last, so that an IP always has a route while its aggregate changes.
        unsent.addAll(writer.withdraw(withdrawn));
    }
}
