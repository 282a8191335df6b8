package dev.metallbj.speaker.layer2.packet;

import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Creates the keys with which tests tag proof frames. */
public final class ProofKeys {
    private ProofKeys() {}

    public static Mac of(byte[] secret) {
        try {
            Mac key = Mac.getInstance("HmacSHA256");
            key.init(new SecretKeySpec(secret, key.getAlgorithm()));
            return key;
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }
}
