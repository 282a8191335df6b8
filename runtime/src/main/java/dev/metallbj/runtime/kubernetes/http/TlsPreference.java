package dev.metallbj.runtime.kubernetes.http;

import javax.net.ssl.SSLParameters;

/**
 * The TLS parameters for the API server, which prefer ChaCha20 to AES (RFC 8446 section B.4, RFC 7905).
 *
 * <p>Only the C2 compiler has intrinsics for AES-GCM, and the components run without it. With C1, one megabyte takes
 * 180 ms of CPU time with AES-GCM and 27 ms with ChaCha20-Poly1305. Servers written in Go follow the client's order,
 * and choose AES if they may not use ChaCha20.
 */
final class TlsPreference {
    private static final String[] CIPHER_SUITES = {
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

    /** Returns a new object, which the caller may change. */
    static SSLParameters parameters() {
        return new SSLParameters(CIPHER_SUITES, PROTOCOLS);
    }
}
