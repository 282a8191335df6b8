package dev.metallbj.runtime.kubernetes.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.security.NoSuchAlgorithmException;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.Test;

class TlsPreferenceTest {
    /** An unknown cipher suite would otherwise fail only at the first connection. */
    @Test
    void theJdkOffersChaCha20FirstAndAesAsWell() throws NoSuchAlgorithmException {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine();
        engine.setSSLParameters(TlsPreference.parameters());
        List<String> offered = List.of(engine.getSSLParameters().getCipherSuites());
        assertEquals("TLS_CHACHA20_POLY1305_SHA256", offered.getFirst());
        assertTrue(offered.contains("TLS_AES_128_GCM_SHA256"), offered.toString());
        assertTrue(offered.contains("TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256"), offered.toString());
    }
}
