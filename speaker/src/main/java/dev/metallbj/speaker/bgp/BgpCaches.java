package dev.metallbj.speaker.bgp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.metallbj.crd.MetallbResource;
import dev.metallbj.crd.bgp.BFDProfile;
import dev.metallbj.crd.bgp.BGPAdvertisement;
import dev.metallbj.crd.bgp.BGPPeer;
import dev.metallbj.crd.bgp.BgpObjects;
import dev.metallbj.crd.bgp.Community;
import dev.metallbj.runtime.kubernetes.events.ObjectRef;
import dev.metallbj.runtime.kubernetes.informer.Informers;
import dev.metallbj.runtime.kubernetes.informer.ObjectCache;
import dev.metallbj.runtime.kubernetes.informer.Selection;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Caches the four BGP resource kinds and the Secrets that peers reference. Other Secrets are not watched, because they
 * can be large and are not needed. Used only on the {@code bgp-routes} thread.
 */
final class BgpCaches {
    /** After this time, an unreadable Secret counts as missing, so that it blocks only its own peer. */
    static final Duration SECRET_SYNC_TIMEOUT = Duration.ofSeconds(3);

    private record SecretWatch(Informers informers, ObjectCache<Secret> cache, long since) {}

    private final KubernetesClient client;
    private final String namespace;
    private final Runnable onChange;
    private final Informers informers;
    private final ObjectCache<BGPPeer> peers;
    private final ObjectCache<BGPAdvertisement> advertisements;
    private final ObjectCache<Community> communities;
    private final ObjectCache<BFDProfile> profiles;
    private final Map<String, SecretWatch> secrets = new HashMap<>();

    /** @param onChange runs on the client's thread */
    BgpCaches(KubernetesClient client, String namespace, Runnable onChange) {
        this.client = client;
        this.namespace = namespace;
        this.onChange = onChange;
        informers = new Informers(client);
        peers = informers.add(Selection.in(namespace, BGPPeer.class), _ -> onChange.run());
        advertisements = informers.add(Selection.in(namespace, BGPAdvertisement.class), _ -> onChange.run());
        communities = informers.add(Selection.in(namespace, Community.class), _ -> onChange.run());
        profiles = informers.add(Selection.in(namespace, BFDProfile.class), _ -> onChange.run());
    }

    void start() {
        informers.start(onChange);
    }

    Optional<ObjectRef> peer(String name) {
        return peers.get(namespace + "/" + name).map(ObjectRef::of);
    }

    /** Returns a reference to the BGP object that a {@code ConfigProblem} names. */
    Optional<ObjectRef> find(String description) {
        return Stream.of(peers.all(), advertisements.all(), communities.all(), profiles.all())
                .<MetallbResource>flatMap(List::stream)
                .filter(resource -> resource.describe().equals(description))
                .findFirst()
                .map(ObjectRef::of);
    }

    /** Returns the objects, or empty until all caches are synced. */
    Optional<BgpObjects> objects() {
        if (!informers.synced()) {
            return Optional.empty();
        }
        List<BGPPeer> all = peers.all();
        watchSecrets(all.stream().flatMap(peer -> peer.secretName().stream()).collect(Collectors.toSet()));
        Map<String, BgpObjects.PasswordSecret> passwords = new HashMap<>();
        for (SecretWatch watch : secrets.values()) {
            if (!watch.cache().synced() && System.nanoTime() - watch.since() < SECRET_SYNC_TIMEOUT.toNanos()) {
                return Optional.empty();
            }
            watch.cache().forEach(secret -> passwords.put(secret.getMetadata().getName(), password(secret)));
        }
        return Optional.of(new BgpObjects(all, advertisements.all(), communities.all(), profiles.all(), passwords));
    }

    private void watchSecrets(Set<String> names) {
        secrets.forEach((name, watch) -> {
            if (!names.contains(name)) {
                watch.informers().close();
            }
        });
        secrets.keySet().retainAll(names);
        // An invalid name is treated as a Secret that does not exist.
        names.stream()
                .filter(name -> name.matches("[a-z0-9][a-z0-9.-]*"))
                .forEach(name -> secrets.computeIfAbsent(name, this::watchSecret));
    }

    private SecretWatch watchSecret(String name) {
        Informers secretInformers = new Informers(client);
        ObjectCache<Secret> cache =
                secretInformers.add(Selection.one(namespace, name, Secret.class), _ -> onChange.run());
        secretInformers.start(onChange);
        return new SecretWatch(secretInformers, cache, System.nanoTime());
    }

    private static BgpObjects.PasswordSecret password(Secret secret) {
        return new BgpObjects.PasswordSecret(
                requireNonNullElse(secret.getType(), ""),
                Optional.ofNullable(secret.getData())
                        .map(data -> data.get("password"))
                        .map(text -> new String(Base64.getDecoder().decode(text), UTF_8)));
    }
}
