package dev.metallbj.runtime.kubernetes.transport;

import javax.net.ssl.SSLParameters;

/**
 * How the client likes to talk to the API server: ChaCha20 before AES (RFC 8446 section B.4, RFC 7905).
 *
 * <p>The JVM has AES and its authentication (GCM) as machine code for C2 only, which these programs do without. Compiled by C1 a megabyte costs 180 ms of
 * CPU with AES-GCM and 27 ms with ChaCha20-Poly1305. A server written in Go follows the client's order. One that may not use ChaCha20 takes AES.
 */
final class TlsPreference {
    private static final String[] SUITES = {
        "TLS_CHACHA20_POLY1305_SHA256",
        "TLS_AES_128_GCM_SHA256",
        "TLS_AES_256_GCM_SHA384",
        "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
        "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
        "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
        "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
        "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
        "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
    };

    private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

    private TlsPreference() {}

    /** A new object, which the caller may change. */
    static SSLParameters parameters() {
        return new SSLParameters(SUITES, PROTOCOLS);
    }
}
