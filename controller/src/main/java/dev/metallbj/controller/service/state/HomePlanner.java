package dev.metallbj.controller.service.state;

import dev.metallbj.config.HomeNode;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.allocator.Assignment;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.placement.choice.Announcers;
import dev.metallbj.controller.placement.choice.HomeCandidates;
import dev.metallbj.controller.placement.choice.HomeRule;
import dev.metallbj.controller.placement.choice.HomeRule.Facts;
import dev.metallbj.controller.placement.choice.HomeRule.Request;
import dev.metallbj.controller.placement.choice.HomeRule.Verdict;
import dev.metallbj.controller.placement.choice.HomeTable;
import dev.metallbj.controller.service.plan.Plan;
import dev.metallbj.controller.service.plan.Waiting;
import dev.metallbj.controller.service.request.PendingReason;
import dev.metallbj.controller.service.request.ServiceView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Decides the home node of each Service's IPs (behaviour 3.6), from its stored state, the Services that share an IP,
 * and the confirmed announcer. One instance per leadership term, used on the reconciler thread.
 */
public final class HomePlanner {

    /**
     * The inputs from the cluster.
     *
     * @param announcers the nodes that can announce; empty if unknown
     * @param revision the highest known resourceVersion
     */
    public record ClusterInputs(Supplier<Optional<Announcers>> announcers, LongSupplier revision) {}

    private final Allocator allocator;
    private final ClusterInputs inputs;
    private final HomeTable table = new HomeTable();
    private final Map<ServiceKey, String> announcedBy = new HashMap<>();
    private List<Pool> pools = List.of();
    private Optional<Announcers> announcers = Optional.empty();
    private Optional<HomeCandidates> candidates = Optional.empty();
    private boolean speakerReportsRead;

    public HomePlanner(Allocator allocator, ClusterInputs inputs) {
        this.allocator = allocator;
        this.inputs = inputs;
    }

    /** Applies new pools, and forgets the home nodes of the assignments that the change ended. */
    public void configure(List<Pool> newPools, Collection<Assignment> lost) {
        pools = newPools;
        candidates = Optional.empty();
        lost.forEach(one -> forgetUnassigned(one.addresses()));
    }

    /**
     * Reads all stored home nodes before the first choice. If Services share an IP and disagree, the newest revision
     * wins.
     */
    public void adopt(Collection<ServiceView> services) {
        record Written(HomeNode home, List<IpAddress> addresses) {}
        List<Written> all = new ArrayList<>();
        for (ServiceView service : services) {
            Optional<HomeNode> home = HomeInput.lastWritten(service.state(), service.revision());
            List<IpAddress> addresses = service.addresses().stream()
                    .filter(address -> allocator.poolOf(List.of(address)).isPresent())
                    .toList();
            if (home.isPresent() && table.of(addresses).isEmpty()) {
                all.add(new Written(home.get(), addresses));
            }
        }
        all.sort(Comparator.comparingLong(one -> one.home().revision()));
        all.forEach(one -> table.put(one.addresses(), one.home().name()));
    }

    /**
     * Call this once the speakers have had time to report. Later requests for rebalancing are handled at once.
     *
     * @return the Services with an open request
     */
    public List<ServiceKey> rebalanceRequests(Collection<ServiceView> services) {
        speakerReportsRead = true;
        return services.stream()
                .filter(service -> service.state()
                        .homeAnnotation()
                        .filter(HomeInput::requestsRebalancing)
                        .isPresent())
                .map(ServiceView::key)
                .toList();
    }

    /**
     * Records the node that announces the Service, for the next time that the Service is planned.
     *
     * @param announcer the confirmed announcing node; empty if unknown
     */
    public void correct(ServiceKey service, Optional<String> announcer) {
        announcer.ifPresent(node -> announcedBy.put(service, node));
    }

    /** Forgets a Service that was deleted or is no longer managed by this controller. */
    public void forget(ServiceKey service) {
        announcedBy.remove(service);
    }

    /** Must be called for the IPs that a plan or a stored change releases, so that they lose their home node. */
    public void forgetUnassigned(Collection<IpAddress> addresses) {
        for (IpAddress address : addresses) {
            if (allocator.assignedServices(address).isEmpty()) {
                table.remove(address);
            }
        }
    }

    /** Decides the home node for this plan. The decision counts at once, before it is written. */
    public HomePlan plan(ServiceView service, Plan plan) {
        Optional<String> announcer = Optional.ofNullable(announcedBy.remove(service.key()));
        List<IpAddress> addresses = plan.after().map(Assignment::addresses).orElse(List.of());
        Optional<String> stored = service.state().home();
        HomeInput input = HomeInput.of(service.key(), service.state(), service.revision(), this::mayExist);
        if (addresses.isEmpty()) {
            boolean loses = plan.write()
                    .filter(write -> !write.leavesAddresses(service))
                    .isPresent();
            // A write in a stored format before 6 may have removed the IPs and left the condition.
            return loses || service.ingress().isEmpty() && stored.isPresent()
                    ? new HomePlan(Optional.empty(), input, false, List.of())
                    : new HomePlan(stored, input, true, List.of());
        }
        boolean isEdited = input.annotation() == HomeInput.Annotation.EDITED;
        if (isEdited && plan.waiting().map(Waiting::reason).equals(Optional.of(PendingReason.ADDRESS_IN_USE))) {
            return new HomePlan(stored, input, true, List.of()); // The edit also applies to the requested IPs.
        }
        Optional<String> written = input.home().map(HomeNode::name);
        Facts facts = new Facts(
                Collections.disjoint(service.addresses(), addresses),
                written,
                input.request(),
                table.of(addresses),
                announcer);
        if (input.annotation() == HomeInput.Annotation.NEWER && !facts.isNew()) {
            return moveTo(input.home().orElseThrow(), service, addresses, input);
        }
        Optional<String> node = mustWaitForReports(facts)
                ? Optional.empty()
                : chooseNode(facts, service, plan.after().get());
        // An edit gets a new revision even if the node stays, because the speakers have counted the edit as one.
        if (node.isEmpty() || facts.isWritten(node.get()) && !isEdited) {
            List<ServiceKey> followers =
                    written.map(home -> setHome(service.key(), addresses, home)).orElse(List.of());
            boolean migrates = input.annotation() == HomeInput.Annotation.CURRENT
                    || input.annotation() == HomeInput.Annotation.NEWER;
            return new HomePlan(migrates ? service.state().homeAnnotation() : stored, input, isEdited, followers);
        }
        long revision = Math.max(service.revision(), inputs.revision().getAsLong());
        return moveTo(new HomeNode(node.get(), revision), service, addresses, input);
    }

    private HomePlan moveTo(HomeNode home, ServiceView service, List<IpAddress> addresses, HomeInput input) {
        return new HomePlan(Optional.of(home.text()), input, false, setHome(service.key(), addresses, home.name()));
    }

    private Optional<String> chooseNode(Facts facts, ServiceView service, Assignment assignment) {
        return switch (HomeRule.of(facts)) {
            case Verdict.Unchanged _ -> Optional.empty();
            case Verdict.Node(String name) -> Optional.of(name);
            case Verdict.LeastLoaded(Optional<String> present) ->
                candidates()
                        .flatMap(all -> table.leastLoaded(
                                all.of(assignment.pool(), service.labels()), assignment.addresses(), present));
        };
    }

    /**
     * Returns whether rebalancing must wait because the IP's current node is unknown, which could cause a needless
     * move.
     */
    private boolean mustWaitForReports(Facts facts) {
        return facts.request() == Request.ANY_NODE
                && !facts.isNew()
                && !speakerReportsRead
                && facts.known().isEmpty();
    }

    /**
     * Makes the node the home of the IPs, and returns the other Services that must follow. Their other IPs follow at once,
     * or two dual-stack Services that share only one IP would keep moving its home.
     */
    private List<ServiceKey> setHome(ServiceKey service, List<IpAddress> addresses, String node) {
        Set<ServiceKey> followers = new LinkedHashSet<>();
        Deque<IpAddress> pending = new ArrayDeque<>(addresses);
        while (!pending.isEmpty()) {
            IpAddress address = pending.remove();
            if (!table.of(List.of(address)).orElse(node).equals(node)) {
                for (ServiceKey other : allocator.assignedServices(address)) {
                    if (!other.equals(service) && followers.add(other)) {
                        allocator.assignment(other).ifPresent(each -> pending.addAll(each.addresses()));
                    }
                }
            }
            table.put(List.of(address), node);
        }
        return List.copyOf(followers);
    }

    private boolean mayExist(String node) {
        return inputs.announcers()
                .get()
                .map(known -> known.nodes().containsKey(node))
                .orElse(true);
    }

    private Optional<HomeCandidates> candidates() {
        Optional<Announcers> now = inputs.announcers().get();
        if (candidates.isEmpty() || !now.equals(announcers)) {
            announcers = now;
            candidates = now.map(all -> new HomeCandidates(pools, all));
        }
        return candidates;
    }
}
