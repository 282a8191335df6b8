package dev.metallbj.crd.bgp;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The BGP resources in the operator's namespace, in any order.
 *
 * @param secrets the Secrets by name; only those that peers reference are needed
 */
public record BgpObjects(
        List<BGPPeer> peers,
        List<BGPAdvertisement> advertisements,
        List<Community> communities,
        List<BFDProfile> profiles,
        Map<String, PasswordSecret> secrets) {
    /**
     * The relevant parts of a Secret.
     *
     * @param password the decoded value of the key {@code password}
     */
    public record PasswordSecret(String type, Optional<String> password) {
        /** Omits the password. */
        @Override
        public String toString() {
            return "Secret of type " + type;
        }
    }
}
