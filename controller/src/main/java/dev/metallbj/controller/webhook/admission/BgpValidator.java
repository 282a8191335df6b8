package dev.metallbj.controller.webhook.admission;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.config.ConfigProblem;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.webhook.BadRequestException;
import dev.metallbj.controller.webhook.ReviewBody;
import dev.metallbj.controller.webhook.UnavailableException;
import dev.metallbj.controller.webhook.admission.AdmissionRequest.Item;
import dev.metallbj.controller.webhook.admission.AdmissionRequest.Operation;
import dev.metallbj.crd.MetallbResource;
import dev.metallbj.crd.bgp.BFDProfile;
import dev.metallbj.crd.bgp.BGPAdvertisement;
import dev.metallbj.crd.bgp.BGPPeer;
import dev.metallbj.crd.bgp.BgpResource;
import dev.metallbj.crd.bgp.BgpReview;
import dev.metallbj.crd.bgp.Community;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Validates one request for a BGPPeer, BGPAdvertisement, Community or BFDProfile. If other objects cannot be read, it
 * validates the object alone and adds a warning, because the speakers tolerate conflicts.
 */
final class BgpValidator {
    @FunctionalInterface
    private interface Listing<T> {
        List<T> get() throws UnavailableException;
    }

    private final String kind;
    private final String namespace;
    private final StoredObjects stored;
    private Optional<String> unavailable = Optional.empty();

    BgpValidator(String kind, String namespace, StoredObjects stored) {
        this.kind = kind;
        this.namespace = namespace;
        this.stored = stored;
    }

    Decision validate(AdmissionRequest<JsonNode> request) {
        boolean inOwnNamespace = request.namespace().equals(namespace);
        if (request.operation() == Operation.DELETE
                && inOwnNamespace
                && kind.equals("BFDProfile")
                && request.before().isPresent()) {
            return deleteProfile(resource(namespace, request.before().get()));
        }
        if (request.operation() == Operation.DELETE || request.isSpecUnchanged()) {
            return new Decision.Allowed(List.of());
        }
        BgpResource<?> resource = resource(request.namespace(), request.object().orElseThrow());
        if (!inOwnNamespace) {
            String refusal = Namespaces.denialMessage(resource.describe(), request.namespace(), namespace);
            return request.operation() == Operation.CREATE
                    ? new Decision.Denied(refusal)
                    : new Decision.Allowed(List.of(refusal));
        }
        BgpReview review = switch (resource) {
            case BGPPeer peer -> BgpReview.of(peer, all(BGPPeer.class));
            case BGPAdvertisement advertisement ->
                BgpReview.of(advertisement, all(BGPAdvertisement.class), pools(), all(Community.class));
            case Community community -> BgpReview.of(community, all(Community.class));
            case BFDProfile profile -> BgpReview.of(profile);
        };
        List<ConfigProblem> problems = review.problemsOn(review.needsNodes() ? read(stored::nodeLabels) : List.of());
        return problems.isEmpty()
                ? allowed(resource, review.warnings())
                : new Decision.Denied(ProblemFormatter.message(problems));
    }

    private Decision deleteProfile(BgpResource<?> profile) {
        List<String> users = all(BGPPeer.class).stream()
                .filter(peer -> peer.profileName()
                        .equals(Optional.of(profile.getMetadata().getName())))
                .map(peer -> peer.getMetadata().getName())
                .sorted()
                .toList();
        return users.isEmpty()
                ? allowed(profile, List.of())
                : new Decision.Denied(profile.describe()
                        + " is used by BGPPeer "
                        + BadRequestException.truncate(String.join(", ", users))
                        + "; first remove spec.bfdProfile from the peer, or delete the peer");
    }

    /** Drops the other warnings if a read failed, because they would be based on incomplete data. */
    private Decision allowed(BgpResource<?> resource, List<String> warnings) {
        return new Decision.Allowed(unavailable
                .map(why -> List.of(resource.describe() + " was not validated against other objects: " + why))
                .orElse(warnings));
    }

    /** Parses each pool separately, so that an invalid pool does not hide the others. */
    private List<Pool> pools() {
        return read(stored::pools).stream()
                .flatMap(pool -> PoolValidator.parse(pool).stream())
                .toList();
    }

    private <T extends MetallbResource> List<T> all(Class<T> type) {
        return read(() -> stored.bgp(type));
    }

    /** Skips all reads after a failure, because the API server would not wait for several timeouts. */
    private <T> List<T> read(Listing<T> listing) {
        try {
            return unavailable.isPresent() ? List.of() : listing.get();
        } catch (UnavailableException e) {
            unavailable = Optional.of(e.explanation());
            return List.of();
        }
    }

    private BgpResource<?> resource(String inNamespace, Item<JsonNode> item) {
        Class<? extends BgpResource<?>> type = switch (kind) {
            case "BGPPeer" -> BGPPeer.class;
            case "BGPAdvertisement" -> BGPAdvertisement.class;
            case "Community" -> Community.class;
            case "BFDProfile" -> BFDProfile.class;
            default -> throw new IllegalArgumentException(kind + " is not a kind of BGP");
        };
        Map<String, JsonNode> fields =
                item.spec().map(spec -> Map.of("spec", spec)).orElse(Map.of());
        BgpResource<?> resource = ReviewBody.JSON.convertValue(fields, type);
        Namespaces.describe(resource, inNamespace, item);
        return resource;
    }
}
