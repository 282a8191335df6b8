package dev.metallbj.controller.allocator;

import dev.metallbj.config.IpAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An IP that is in use, with the Services that use it and the rules for sharing it. The users can conflict, because a
 * stored status is recorded unconditionally.
 */
final class AddressUse {
    private final IpAddress address;
    // An immutable list that is replaced on change, because nearly every IP has only one Service.
    private List<AddressUser> users = List.of();
    private @Nullable PoolRange range;
    private boolean occupied;

    AddressUse(IpAddress address) {
        this.address = address;
    }

    IpAddress address() {
        return address;
    }

    /** Returns the range that contains the IP; null if it is in no pool. */
    @Nullable
    PoolRange range() {
        return range;
    }

    void moveTo(@Nullable PoolRange newRange) {
        range = newRange;
    }

    /** Returns the sharing key of the latest user, which a Service needs to join; empty if it has none. */
    String sharingKey() {
        return users.getLast().sharing().key();
    }

    /**
     * Returns whether only Services that share the IP may use it. MetalLB ties this to the ports: when the last Service
     * with ports leaves, the IP counts as free even if a Service without ports remains. Kubernetes requires a port on
     * every LoadBalancer Service.
     */
    boolean occupied() {
        return occupied;
    }

    List<AddressUser> users() {
        return users;
    }

    void addUser(AddressUser user) {
        List<AddressUser> more = new ArrayList<>(users);
        more.add(user);
        users = List.copyOf(more);
        occupied = true;
    }

    void removeUser(AddressUser user) {
        List<AddressUser> fewer = new ArrayList<>(users);
        fewer.remove(user);
        users = List.copyOf(fewer);
        occupied = users.stream().anyMatch(other -> !other.ports().isEmpty());
    }

    /** Replaces a user with one that has the same Service, ports and sharing key. */
    void replace(AddressUser old, AddressUser replacement) {
        List<AddressUser> others = new ArrayList<>(users);
        others.set(others.indexOf(old), replacement);
        users = List.copyOf(others);
    }

    /**
     * Returns the users with which the Service must be able to share the IP. If its status lists the IP, those are only
     * the Services that hold the IP: reservations and the Services that caused a conflict give way.
     */
    private List<AddressUser> competitors(ServiceKey service) {
        List<AddressUser> others = new ArrayList<>();
        boolean isListed = false;
        for (AddressUser user : users) {
            if (!user.service().equals(service)) {
                others.add(user);
            } else if (user instanceof StoredAddresses own) {
                isListed = own.listed().contains(address);
            }
        }
        if (isListed) {
            others.removeIf(user -> !(user instanceof StoredAddresses stored && stored.holds(address)));
        }
        return occupied ? others : List.of();
    }

    /** Returns whether the Service may use the IP, which needs compatible sharing keys and no common port. */
    boolean admits(AllocationRequest request) {
        return conflicting(competitors(request.service()), request).isEmpty();
    }

    /** Returns the other Services that cannot share the IP with this one, whichever of them would have to leave. */
    List<ServiceKey> conflictingServices(AllocationRequest request) {
        return services(conflicting(users, request));
    }

    /** Returns the sharing key that keeps the Service from joining, or null. */
    @Nullable
    SharingKey conflictingKey(AllocationRequest request) {
        for (AddressUser user : competitors(request.service())) {
            if (!user.sharing().sharesWith(request.sharing())) {
                return user.sharing();
            }
        }
        return null;
    }

    /** Returns why the Service may not use the IP, or null if it may. */
    @Nullable
    AllocationError findConflict(AllocationRequest request) {
        SharingKey theirs = conflictingKey(request);
        if (theirs == null) {
            return portConflict(request);
        }
        List<ServiceKey> others = services(competitors(request.service()));
        Optional<ServicePort> commonPort =
                Optional.ofNullable(portConflict(request)).map(AllocationError.PortInUse::port);
        return new AllocationError.AddressInUse(
                request.service(), address, others, theirs, request.sharing(), commonPort);
    }

    /** Returns whether the Service could join if it had the sharing key and traffic policy of the current users. */
    boolean couldShareWithSameKey(AllocationRequest request) {
        return !request.sharing().key().isEmpty()
                && competitors(request.service()).stream()
                        .noneMatch(user -> user.sharing().key().isEmpty())
                && portConflict(request) == null;
    }

    private AllocationError.@Nullable PortInUse portConflict(AllocationRequest request) {
        List<AddressUser> others = conflicting(competitors(request.service()), request);
        List<ServicePort> taken = request.ports().stream()
                .filter(port -> others.stream().anyMatch(user -> user.ports().contains(port)))
                .toList();
        return others.stream()
                .filter(user -> !taken.isEmpty() && user.ports().contains(taken.getFirst()))
                .findFirst()
                .map(user -> new AllocationError.PortInUse(address, taken.getFirst(), user.service(), taken.size() - 1))
                .orElse(null);
    }

    private static List<AddressUser> conflicting(List<AddressUser> candidates, AllocationRequest request) {
        Set<ServicePort> ports = Set.copyOf(request.ports());
        List<AddressUser> found = new ArrayList<>();
        for (AddressUser user : candidates) {
            if (!user.service().equals(request.service())
                    && (!user.sharing().sharesWith(request.sharing()) || hasAny(user, ports))) {
                found.add(user);
            }
        }
        return found;
    }

    private static boolean hasAny(AddressUser user, Set<ServicePort> ports) {
        for (ServicePort port : user.ports()) {
            if (ports.contains(port)) {
                return true;
            }
        }
        return false;
    }

    private static List<ServiceKey> services(List<AddressUser> users) {
        return users.stream().map(AddressUser::service).distinct().sorted().toList();
    }
}
