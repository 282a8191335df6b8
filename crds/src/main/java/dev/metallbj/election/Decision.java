package dev.metallbj.election;

import java.util.List;
import java.util.Optional;

/** The outcome of the election for one Service. */
public sealed interface Decision {
    /** Returns the announcing node, if there is one. */
    default Optional<String> winnerIfAny() {
        return this instanceof Announce announce ? Optional.of(announce.winner()) : Optional.empty();
    }

    /**
     * One node announces all IPs of the Service.
     *
     * @param ranking the candidates' names, starting with the winner. With more than 128 nodes it may hold only the
     *     first few dozen, but always two if two exist
     * @param interfaces the winner's allowed interfaces, whether or not they exist
     * @param pool the name of the pool that contains the IPs
     */
    record Announce(List<String> ranking, Interfaces interfaces, String pool) implements Decision {
        public Announce {
            ranking = List.copyOf(ranking);
        }

        public String winner() {
            return ranking.getFirst();
        }

        /** Returns the node that wins if the winner fails, if there is one. */
        public Optional<String> successor() {
            return ranking.size() > 1 ? Optional.of(ranking.get(1)) : Optional.empty();
        }
    }

    /**
     * No node announces the Service.
     *
     * @param reason the first reason that applies, in the order of behaviour 5
     * @param excluded for {@link Reason#NO_CANDIDATE}, every node under the first rule that excludes it, sorted by rule
     *     and name; otherwise empty
     */
    record Unannounced(Reason reason, List<Excluded> excluded) implements Decision {
        public Unannounced {
            excluded = List.copyOf(excluded);
        }
    }

    /**
     * The nodes that one rule excludes.
     *
     * @param nodes their names in ascending order; never empty
     */
    record Excluded(Exclusion rule, List<String> nodes) {
        public Excluded {
            nodes = List.copyOf(nodes);
        }
    }

    /** Why no node announces the Service. */
    enum Reason {
        /** No pool contains all IPs of the Service. */
        IP_NOT_ALLOWED("ipNotAllowed"),
        /** No endpoint can serve. */
        NO_ENDPOINTS("noEndpoints"),
        /** No advertisement matches the pool and the Service. */
        NO_MATCHING_ADVERTISEMENT("noMatchingAdvertisement"),
        /** The Service shares its address and one of its advertisements has serviceSelectors. */
        SHARED_IP_WITH_SERVICE_SELECTOR("sharedIPWithServiceSelector"),
        /** The rules excluded every node. */
        NO_CANDIDATE("noCandidate");

        private final String text;

        Reason(String text) {
            this.text = text;
        }

        /** Returns the value used in logs and Events. */
        @Override
        public String toString() {
            return text;
        }
    }
}
