package dev.metallbj.controller.allocator;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.text.Truncation;
import java.util.List;
import java.util.Optional;

/**
 * The reason why a Service got no IP. The allocator is unchanged.
 *
 * <p>Each reason carries what a user needs to fix it, such as the conflicting Service and the field that differs.
 */
public sealed interface Refusal extends Allocation {
    /**
     * Returns the message for conditions, Events and logs, of at most about 1,000 characters. It starts with MetalLB's
     * wording, which users search for, and then adds details.
     */
    String message();

    /**
     * No single pool may give out all of the addresses.
     *
     * @param places where each of them lies
     */
    record NotInAnyPool(List<Place> places) implements Refusal {
        @Override
        public String message() {
            return Texts.notInAnyPool(places);
        }
    }

    /**
     * Where an address lies.
     *
     * @param pool the name of the pool that contains it, if one does
     * @param avoided whether that pool never gives it out, because of {@code avoidBuggyIPs}
     */
    record Place(IpAddress address, Optional<String> pool, boolean avoided) {}

    /** The pool's {@code serviceAllocation} names other namespaces or other Services. */
    record PoolNotForThisService(String pool, Why why, ServiceKey service) implements Refusal {
        @Override
        public String message() {
            return "pool " + pool + " not compatible for ip assignment: " + Texts.closed(why, service.namespace());
        }
    }

    /** Both IPs have the same family, but a Service can have only one of each. */
    record SameFamily(IpAddress first, IpAddress second) implements Refusal {
        @Override
        public String message() {
            return "\"" + first + "\" \"" + second + "\" has the same family";
        }
    }

    /** A Service has at most two addresses. */
    record MoreThanTwo(List<IpAddress> addresses) implements Refusal {
        @Override
        public String message() {
            return "more than two addresses " + Truncation.quoteAll(addresses);
        }
    }

    /**
     * Others have the address and do not share it with this Service.
     *
     * @param users in the order of their names, at least one
     * @param theirs with whom they share it
     * @param own with whom this Service would
     */
    record AddressInUse(
            ServiceKey service, IpAddress address, List<ServiceKey> users, SharingKey theirs, SharingKey own)
            implements Refusal {
        @Override
        public String message() {
            return "can't change sharing key for \"" + service + "\", address also in use by " + Texts.commas(users)
                    + ": " + Texts.difference(address, theirs, own);
        }
    }

    /**
     * The address could be shared, but its present {@code user} has one of the ports.
     *
     * @param port the first of the Service's that is taken
     * @param more how many others of its ports are taken on this address
     */
    record PortInUse(IpAddress address, ServicePort port, ServiceKey user, int more) implements Refusal {
        @Override
        public String message() {
            return "port " + port + " is already in use on \"" + address + "\": by " + user + Texts.alsoTaken(more);
        }
    }

    /**
     * There is no pool of that name.
     *
     * @param known the names there are, in their order
     */
    record UnknownPool(String pool, List<String> known) implements Refusal {
        @Override
        public String message() {
            return "unknown pool " + Truncation.quote(pool) + Texts.foreign(pool) + ": " + Texts.known(known);
        }
    }

    /** The Service already has IPs, but now needs other families. */
    record WrongFamily(Families assigned, Families wanted) implements Refusal {
        @Override
        public String message() {
            return "IP for wrong family assigned alloc " + Texts.family(assigned) + " service family "
                    + Texts.family(wanted);
        }
    }

    /**
     * No pool that the Service may use has a free IP.
     *
     * @param service the Service that needs an IP
     * @param pools the pools that were tried, in order, and then those that the Service may not use
     */
    record Exhausted(ServiceKey service, List<PoolReason> pools) implements Refusal {
        @Override
        public String message() {
            return Texts.exhausted(service, pools);
        }

        /** Whether any pool was open to the Service. */
        public boolean anyTried() {
            return pools.stream().anyMatch(reason -> reason.why().tried());
        }
    }

    /**
     * The reason why one pool has no IP for a Service.
     *
     * @param lacking the missing family, if the Service needs two
     * @param conflict what prevents the Service from sharing an IP of the pool under its key
     */
    record PoolReason(String pool, Why why, Optional<IpFamily> lacking, Optional<Refusal> conflict) {
        /** A reason without particulars. */
        public PoolReason(String pool, Why why) {
            this(pool, why, Optional.empty(), Optional.empty());
        }
    }

    /** The reasons for which a pool is unsuitable. */
    enum Why {
        /** Every address is taken, and none of them can be shared. */
        FULL,
        /** It has no address of a family that the Service needs. */
        NO_SUCH_FAMILY,
        /** Its {@code serviceAllocation} is for other namespaces. */
        NOT_FOR_NAMESPACE,
        /** None of the {@code serviceSelectors} of its {@code serviceAllocation} matches the Service. */
        NOT_SELECTED,
        /** {@code autoAssign: false}: only on request. */
        ONLY_ON_REQUEST,
        /** Two cluster IPs with {@code ipFamilyPolicy: SingleStack}. */
        CONTRADICTION;

        /** Whether the pool was open to the Service. */
        public boolean tried() {
            return this == FULL || this == NO_SUCH_FAMILY;
        }
    }
}
