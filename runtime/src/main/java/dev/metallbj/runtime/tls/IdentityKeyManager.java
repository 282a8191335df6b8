package dev.metallbj.runtime.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Provides the source's current certificate for each handshake, which fails if there is none. A handshake in progress
 * keeps its key pair, so a rotation does not break it. Thread-safe.
 */
final class IdentityKeyManager extends X509ExtendedKeyManager {

    private final Supplier<Optional<TlsIdentity>> source;
    private volatile List<Named> known = List.of();

    IdentityKeyManager(Supplier<Optional<TlsIdentity>> source) {
        this.source = source;
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal @Nullable [] issuers, Socket socket) {
        return chooseAlias(keyType);
    }

    @Override
    public @Nullable String chooseEngineServerAlias(String keyType, Principal @Nullable [] issuers, SSLEngine engine) {
        return chooseAlias(keyType);
    }

    private @Nullable String chooseAlias(String keyType) {
        return source.get()
                .filter(identity -> fits(keyType, identity.key()))
                .map(this::name)
                .orElse(null);
    }

    private static boolean fits(String keyType, PrivateKey key) {
        String algorithm = key.getAlgorithm();
        // TLS names EdDSA keys after their curve.
        return keyType.startsWith(algorithm)
                || (algorithm.equals("EdDSA") && keyType.startsWith("Ed"))
                || (algorithm.equals("RSA") && keyType.startsWith("RSASSA"));
    }

    private synchronized String name(TlsIdentity identity) {
        for (Named named : known) {
            if (named.identity().equals(identity)) {
                return named.alias();
            }
        }
        int number = known.isEmpty() ? 1 : known.getFirst().number() + 1;
        Named next = new Named(number, identity);
        known = known.isEmpty() ? List.of(next) : List.of(next, known.getFirst());
        return next.alias();
    }

    private @Nullable TlsIdentity find(String alias) {
        for (Named named : known) {
            if (named.alias().equals(alias)) {
                return named.identity();
            }
        }
        return null;
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String alias) {
        TlsIdentity identity = find(alias);
        return identity == null ? null : identity.key();
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(String alias) {
        TlsIdentity identity = find(alias);
        return identity == null ? null : identity.chain().toArray(X509Certificate[]::new);
    }

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        return known.stream().map(Named::alias).toArray(String[]::new);
    }

    @Override
    public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return null;
    }

    @Override
    public @Nullable String chooseClientAlias(String[] keyTypes, Principal @Nullable [] issuers, Socket socket) {
        return null;
    }

    private record Named(int number, TlsIdentity identity) {
        String alias() {
            return "identity-" + number;
        }
    }
}
