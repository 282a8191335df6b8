package dev.metallbj.controller.service;

import dev.metallbj.config.HomeNode;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.allocator.Assignment;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.home.choice.Announcers;
import dev.metallbj.controller.home.choice.Candidates;
import dev.metallbj.controller.home.choice.HomeRule;
import dev.metallbj.controller.home.choice.HomeRule.Facts;
import dev.metallbj.controller.home.choice.HomeRule.Request;
import dev.metallbj.controller.home.choice.HomeRule.Verdict;
import dev.metallbj.controller.home.choice.HomeTable;
import dev.metallbj.controller.home.choice.RepeatedRequests;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Decides in one term which node the addresses of each Service are at home on (behaviour 3.6), from its annotation, from what others who share an address
 * have, and from what speakers say. On the reconciler's thread.
 */
final class ServiceHomes {

    /**
     * What the cluster says.
     *
     * @param announcers who can announce; empty = nobody can tell
     * @param revision of the store, the highest that is known
     */
    record Surroundings(Supplier<Optional<Announcers>> announcers, LongSupplier revision) {}

    private final Allocator allocator;
    private final Surroundings surroundings;
    private final HomeTable table = new HomeTable();
    private final RepeatedRequests requests = new RepeatedRequests();
    private final Map<ServiceKey, String> announcedBy = new HashMap<>();
    private List<Pool> pools = List.of();
    private Optional<Announcers> announcers = Optional.empty();
    private Optional<Candidates> candidates = Optional.empty();
    private boolean speakersHeard;

    /** Without knowing any home. */
    ServiceHomes(Allocator allocator, Surroundings surroundings) {
        this.allocator = allocator;
        this.surroundings = surroundings;
    }

    /** Other pools are in force, and these assignments have ended by that. */
    void configure(List<Pool> inForce, Collection<Assignment> lost) {
        pools = inForce;
        candidates = Optional.empty();
        lost.forEach(one -> free(one, List.of()));
    }

    /** Takes in what is written, so that the first choice knows all of it. Where Services share an address and disagree, the newest home counts. */
    void adopt(Collection<ServiceView> services) {
        record Written(HomeNode home, List<IpAddress> addresses) {}
        List<Written> all = new ArrayList<>();
        for (ServiceView service : services) {
            Optional<HomeNode> home = HomeInput.lastWritten(service.state(), service.revision());
            Optional<Assignment> has = home.flatMap(_ -> allocator.assignment(service.key()));
            if (has.isPresent() && table.of(has.get().addresses()).isEmpty()) {
                all.add(new Written(home.get(), has.get().addresses()));
            }
        }
        all.sort(Comparator.comparingLong(one -> one.home().revision()));
        all.forEach(one -> table.put(one.addresses(), one.home().name()));
    }

    /**
     * To be called when speakers have had the time to say what they announce: from now on a user who asks for another home is given one at once.
     *
     * @return those who have asked so far
     */
    List<ServiceKey> askedForAnother(Collection<ServiceView> services) {
        speakersHeard = true;
        return services.stream()
                .filter(service -> service.state()
                        .homeAnnotation()
                        .filter(HomeInput::asksForAnother)
                        .isPresent())
                .map(ServiceView::key)
                .toList();
    }

    /**
     * To be taken into account when the Service is planned next.
     *
     * @param announcer the node that has announced it for some time; empty = not known
     */
    void correct(ServiceKey service, Optional<String> announcer) {
        announcer.ifPresent(node -> announcedBy.put(service, node));
    }

    /** The Service is gone, or none of ours. */
    void forget(ServiceKey service) {
        announcedBy.remove(service);
    }

    /** To be told of every plan: what nobody has any more is at home nowhere. */
    void follow(Plan plan) {
        plan.before()
                .ifPresent(before ->
                        free(before, plan.after().map(Assignment::addresses).orElse(List.of())));
    }

    /**
     * Decides the home node for this plan. The decision counts at once, before it is written.
     *
     * @param now monotonic nanoseconds
     */
    HomePlan plan(ServiceView service, Plan plan, long now) {
        Optional<String> announcer = Optional.ofNullable(announcedBy.remove(service.key()));
        List<IpAddress> addresses = plan.after().map(Assignment::addresses).orElse(List.of());
        Optional<String> stored = service.state().home();
        HomeInput input = HomeInput.of(service.key(), service.state(), service.revision(), this::mayExist);
        if (addresses.isEmpty()) {
            boolean loses = plan.write()
                    .filter(write -> !write.leavesAddresses(service))
                    .isPresent();
            // An earlier release leaves the condition behind when it removes the IPs.
            return loses || service.ingress().isEmpty() && stored.isPresent()
                    ? new HomePlan(Optional.empty(), input, false, List.of())
                    : new HomePlan(stored, input, true, List.of());
        }
        boolean isEdited = input.annotation() == HomeInput.Annotation.EDITED;
        Optional<String> written = input.home().map(HomeNode::name);
        Facts facts =
                new Facts(!keepsOne(service, addresses), written, input.request(), table.of(addresses), announcer);
        if (input.annotation() == HomeInput.Annotation.NEWER && !facts.isNew()) {
            return moveTo(input.home().orElseThrow(), service, addresses, facts, input, false);
        }
        Optional<String> node = isToWait(facts)
                ? Optional.empty()
                : node(facts, service, plan.after().get());
        boolean ignoresEdit = isEdited && (node.isEmpty() || isRepeated(service, facts, now));
        // An edit gets a new revision even if the node stays, because the speakers have counted the edit as one.
        boolean stays = node.isEmpty()
                || ignoresEdit && facts.request() != Request.NOTHING
                || facts.isWritten(node.get()) && (!isEdited || ignoresEdit);
        if (stays) {
            written.ifPresent(home -> table.put(addresses, home));
            boolean migrates = input.annotation() == HomeInput.Annotation.CURRENT
                    || input.annotation() == HomeInput.Annotation.NEWER;
            return new HomePlan(migrates ? service.state().homeAnnotation() : stored, input, isEdited, List.of());
        }
        long revision = Math.max(service.revision(), surroundings.revision().getAsLong());
        return moveTo(new HomeNode(node.get(), revision), service, addresses, facts, input, ignoresEdit);
    }

    private HomePlan moveTo(
            HomeNode home,
            ServiceView service,
            List<IpAddress> addresses,
            Facts facts,
            HomeInput input,
            boolean leavesAnnotation) {
        table.put(addresses, home.name());
        return new HomePlan(
                Optional.of(home.text()), input, leavesAnnotation, followers(service.key(), addresses, facts, home));
    }

    private Optional<String> node(Facts facts, ServiceView service, Assignment assignment) {
        return switch (HomeRule.of(facts)) {
            case Verdict.AsItIs _ -> Optional.empty();
            case Verdict.Node(String name) -> Optional.of(name);
            case Verdict.Fewest(Optional<String> present) ->
                candidates()
                        .flatMap(all -> table.fewest(
                                all.of(assignment.pool(), service.labels()), assignment.addresses(), present));
        };
    }

    /** Whether another home is asked for, and nobody knows yet where the address is now: then it would move for nothing. */
    private boolean isToWait(Facts facts) {
        return facts.request() == Request.ANY_NODE
                && !facts.isNew()
                && !speakersHeard
                && facts.known().isEmpty();
    }

    private boolean isRepeated(ServiceView service, Facts facts, long now) {
        return !facts.isNew()
                && !requests.isToBeAnswered(
                        service.key(), service.state().homeAnnotation().orElse(""), now);
    }

    /** Who shares an address follows it. */
    private List<ServiceKey> followers(ServiceKey service, List<IpAddress> addresses, Facts facts, HomeNode home) {
        if (facts.known().isEmpty() || facts.known().get().equals(home.name())) {
            return List.of();
        }
        List<ServiceKey> others = new ArrayList<>();
        for (IpAddress address : addresses) {
            others.addAll(allocator.othersWith(address, service));
        }
        return others;
    }

    private void free(Assignment before, List<IpAddress> kept) {
        for (IpAddress address : before.addresses()) {
            if (!kept.contains(address)
                    && allocator.othersWith(address, before.service()).isEmpty()) {
                table.remove(address);
            }
        }
    }

    private static boolean keepsOne(ServiceView service, List<IpAddress> addresses) {
        for (String text : service.ingress()) {
            if (IpAddress.tryParse(text).filter(addresses::contains).isPresent()) {
                return true;
            }
        }
        return false;
    }

    private boolean mayExist(String node) {
        return surroundings
                .announcers()
                .get()
                .map(known -> known.nodes().containsKey(node))
                .orElse(true);
    }

    private Optional<Candidates> candidates() {
        Optional<Announcers> now = surroundings.announcers().get();
        if (candidates.isEmpty() || !now.equals(announcers)) {
            announcers = now;
            candidates = now.map(all -> new Candidates(pools, all));
        }
        return candidates;
    }
}
