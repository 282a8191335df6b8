package dev.metallbj.controller.service.request;

import dev.metallbj.config.IpAddress;
import dev.metallbj.text.Truncation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The result of parsing one IP, or two of different families: cluster IPs, requested IPs or a status.
 *
 * <p>Error messages use MetalLB's wording, which users search for.
 */
public sealed interface ParsedAddresses {
    /** One IP, or two of different families, in input order. */
    record Parsed(List<IpAddress> addresses) implements ParsedAddresses {}

    /** The input is invalid. */
    record Malformed(String problem) implements ParsedAddresses {}

    /** Returns the strings that are IPs, in any number. */
    static List<IpAddress> skipMalformed(List<String> texts) {
        List<IpAddress> addresses = new ArrayList<>(texts.size());
        texts.forEach(text -> IpAddress.tryParse(text).ifPresent(addresses::add));
        return List.copyOf(addresses);
    }

    /**
     * Parses the IPs.
     *
     * @param texts at least one string
     */
    static ParsedAddresses of(List<String> texts) {
        List<IpAddress> addresses = new ArrayList<>(texts.size());
        for (String text : texts) {
            Optional<IpAddress> address = IpAddress.tryParse(text);
            if (address.isEmpty()) {
                return new Malformed("IPFamilyForAddresses: Invalid address " + Truncation.quoteAll(texts));
            }
            addresses.add(address.get());
        }
        if (texts.size() > 2) {
            return new Malformed(
                    "IPFamilyForAddresses: invalid ips length " + texts.size() + " " + Truncation.quoteAll(texts));
        }
        if (addresses.size() == 2
                && addresses.get(0).family() == addresses.get(1).family()) {
            return new Malformed("IPFamilyForAddresses: same address family " + Truncation.quoteAll(texts));
        }
        return new Parsed(List.copyOf(addresses));
    }
}
