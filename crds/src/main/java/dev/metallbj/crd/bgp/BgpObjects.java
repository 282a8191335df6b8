package dev.metallbj.crd.bgp;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What users have written about BGP in the operator's namespace, in any order.
 *
 * @param secrets by name; those that peers name are enough
 */
public record BgpObjects(
        List<BGPPeer> peers,
        List<BGPAdvertisement> advertisements,
        List<Community> communities,
        List<BFDProfile> profiles,
        Map<String, PasswordSecret> secrets) {
    /**
     * What counts of a Secret.
     *
     * @param password the decoded value of the key {@code password}
     */
    public record PasswordSecret(String type, Optional<String> password) {
        /** Without the password. */
        @Override
        public String toString() {
            return "Secret of type " + type;
        }
    }
}
