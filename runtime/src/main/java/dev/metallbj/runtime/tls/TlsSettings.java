package dev.metallbj.runtime.tls;

import dev.metallbj.runtime.cli.Arguments;
import dev.metallbj.runtime.cli.CommonFlags;
import dev.metallbj.runtime.cli.TlsVersion;
import dev.metallbj.runtime.cli.UsageException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The values of {@code --tls-min-version}, {@code --tls-cipher-suites} and {@code --tls-curve-preferences}, with the
 * JDK's names.
 *
 * @param protocols the allowed protocols, newest first
 * @param cipherSuites the allowed suites in order of preference, or empty for the JDK's defaults
 * @param groups the key exchange groups in order of preference, or empty for the JDK's defaults
 */
public record TlsSettings(List<String> protocols, List<String> cipherSuites, List<String> groups) {
    private static final Logger LOG = LoggerFactory.getLogger(TlsSettings.class);

    /** As in Go, the TLS 1.3 cipher suites are not configurable. */
    private static final List<String> TLS13_SUITES =
            List.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");

    /** Kubernetes accepts these two names without the suffix {@code _SHA256}. */
    private static final Set<String> SHORT_NAMES =
            Set.of("TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305", "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305");

    /** The weak suites that Kubernetes accepts. The JDK does not list a suite that it has disabled. */
    private static final Set<String> WEAK_SUITES = Set.of(
            "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256",
            "TLS_ECDHE_ECDSA_WITH_RC4_128_SHA",
            "TLS_ECDHE_RSA_WITH_3DES_EDE_CBC_SHA",
            "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256",
            "TLS_ECDHE_RSA_WITH_RC4_128_SHA",
            "TLS_RSA_WITH_3DES_EDE_CBC_SHA",
            "TLS_RSA_WITH_AES_128_CBC_SHA",
            "TLS_RSA_WITH_AES_128_CBC_SHA256",
            "TLS_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_RSA_WITH_AES_256_CBC_SHA",
            "TLS_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_RSA_WITH_RC4_128_SHA");

    /**
     * Reads the flags.
     *
     * @throws UsageException if a curve is unknown to this JDK, or a cipher suite while TLS 1.2 is allowed
     */
    public static TlsSettings from(Arguments arguments) throws UsageException {
        TlsVersion oldest = arguments.get(CommonFlags.TLS_MIN_VERSION);
        List<String> protocols = new ArrayList<>(List.of(TlsVersion.TLS13.protocol()));
        if (oldest == TlsVersion.TLS12) {
            protocols.add(TlsVersion.TLS12.protocol());
        }
        // The flag names TLS 1.2 suites, so it has no effect without that version, as in MetalLB 0.16.2.
        List<String> suites = oldest == TlsVersion.TLS12 ? arguments.get(CommonFlags.TLS_CIPHER_SUITES) : List.of();
        return new TlsSettings(
                List.copyOf(protocols), suites(suites), groups(arguments.get(CommonFlags.TLS_CURVE_PREFERENCES)));
    }

    SSLParameters parameters() {
        SSLParameters parameters = new SSLParameters();
        parameters.setProtocols(protocols.toArray(String[]::new));
        if (!cipherSuites.isEmpty()) {
            parameters.setCipherSuites(cipherSuites.toArray(String[]::new));
        }
        if (!groups.isEmpty()) {
            parameters.setNamedGroups(groups.toArray(String[]::new));
        }
        return parameters;
    }

    /** Skips the suites that this JDK has disabled. If that leaves none, only TLS 1.3 is available. */
    private static List<String> suites(List<String> names) throws UsageException {
        if (names.isEmpty()) {
            return names;
        }
        Set<String> known = Set.of(supported().getCipherSuites());
        Set<String> suites = new LinkedHashSet<>(TLS13_SUITES);
        List<String> disabled = new ArrayList<>();
        for (String name : names) {
            String suite = SHORT_NAMES.contains(name) ? name + "_SHA256" : name;
            if (known.contains(suite)) {
                suites.add(suite);
            } else if (WEAK_SUITES.contains(suite)) {
                disabled.add(suite);
            } else {
                throw new UsageException("invalid value \""
                        + name
                        + "\" for --"
                        + CommonFlags.TLS_CIPHER_SUITES.name()
                        + ": must be IANA names such as TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256");
            }
        }
        if (!disabled.isEmpty()) {
            LOG.atWarn()
                    .addKeyValue("suites", disabled)
                    .log("this JDK has disabled some cipher suites in --"
                            + CommonFlags.TLS_CIPHER_SUITES.name()
                            + "; only the other cipher suites and TLS 1.3 are offered");
        }
        return List.copyOf(suites);
    }

    /** Skips the registered groups that this JDK does not support, as long as one group remains. */
    private static List<String> groups(List<String> names) throws UsageException {
        List<String> groups = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        for (String name : names) {
            Optional<String> group = group(name);
            group.ifPresentOrElse(groups::add, () -> missing.add(name));
        }
        if (!missing.isEmpty() && groups.isEmpty()) {
            throw badGroup(String.join(",", missing));
        }
        if (!missing.isEmpty()) {
            LOG.atWarn()
                    .addKeyValue("groups", missing)
                    .log("this JDK does not support some groups in --"
                            + CommonFlags.TLS_CURVE_PREFERENCES.name()
                            + "; only the supported groups are offered");
        }
        return List.copyOf(groups);
    }

    /** Maps an IANA number or a Go name to the JDK's name. Returns empty for a group that this JDK does not support. */
    private static Optional<String> group(String curve) throws UsageException {
        return switch (curve) {
            case "29", "X25519" -> Optional.of("x25519");
            case "23", "P-256", "CurveP256" -> Optional.of("secp256r1");
            case "24", "P-384", "CurveP384" -> Optional.of("secp384r1");
            case "25", "P-521", "CurveP521" -> Optional.of("secp521r1");
            case "4587", "SecP256r1MLKEM768", "4588", "X25519MLKEM768", "4589", "SecP384r1MLKEM1024" ->
                Optional.empty();
            default -> throw badGroup(curve);
        };
    }

    private static UsageException badGroup(String value) {
        return new UsageException("invalid value \""
                + value
                + "\" for --"
                + CommonFlags.TLS_CURVE_PREFERENCES.name()
                + ": must be one of the groups that this JDK supports: 29 (X25519), 23 (P-256), 24 (P-384)"
                + " or 25 (P-521)");
    }

    private static SSLParameters supported() {
        try {
            return SSLContext.getDefault().getSupportedSSLParameters();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no TLS", e);
        }
    }
}
