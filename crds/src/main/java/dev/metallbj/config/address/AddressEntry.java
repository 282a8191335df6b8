package dev.metallbj.config.address;

import static dev.metallbj.config.ConfigProblem.Rule.BAD_CIDR;
import static dev.metallbj.config.ConfigProblem.Rule.BAD_RANGE;
import static dev.metallbj.config.ConfigProblem.Rule.MIXED_FAMILIES;
import static dev.metallbj.config.ConfigProblem.Rule.RANGE_REVERSED;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.InvalidTextException;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpRange;
import dev.metallbj.text.Whitespace;
import java.util.Optional;

/** Parses one entry of {@code spec.addresses}, which is a CIDR block or a range (behaviour 1.1). */
public final class AddressEntry {
    private static final int V4_BITS = 32;
    private static final int V6_BITS = 128;
    private static final int V4_IN_V6_PREFIX = V6_BITS - V4_BITS;

    static final String SYNTAX_HINT = "use a block such as 192.0.2.0/28 or a range such as 192.0.2.10-192.0.2.20";

    private AddressEntry() {}

    /**
     * Parses an entry. An entry that contains a {@code -} is a range, and any other is a CIDR block. Whitespace at the
     * ends and around the hyphen is ignored.
     *
     * @throws InvalidTextException if the entry is neither
     */
    public static IpRange parse(String text) throws InvalidTextException {
        String entry = Whitespace.trim(text);
        try {
            return read(entry);
        } catch (InvalidTextException e) {
            Optional<String> explanation = TypoExplainer.explain(entry);
            throw explanation.isPresent() ? new InvalidTextException(e.rule(), explanation.get()) : e;
        }
    }

    /**
     * Returns a warning if the entry is a CIDR block with host bits set, because users often mean only that one
     * address. The warning continues a sentence that begins with the entry.
     */
    public static Optional<String> warning(String text) {
        String entry = Whitespace.trim(text);
        int slash = entry.indexOf('/');
        if (slash < 0) {
            return Optional.empty();
        }
        try {
            IpRange block = read(entry);
            return IpAddress.tryParse(entry.substring(0, slash))
                    .filter(host -> !host.equals(block.first()))
                    .map(host -> "covers all addresses from "
                            + block.first()
                            + " to "
                            + block.last()
                            + "; for only "
                            + host
                            + " use "
                            + toHostCidr(host)
                            + ", and for the whole block use "
                            + block.cidrs().getFirst());
        } catch (InvalidTextException e) {
            return Optional.empty();
        }
    }

    /** Returns the CIDR block that contains only this address. */
    static String toHostCidr(IpAddress address) {
        return address + (address.isV4() ? "/32" : "/128");
    }

    static IpRange read(String text) throws InvalidTextException {
        int dash = text.indexOf('-');
        return dash < 0 ? parseCidr(text) : parseRange(text.substring(0, dash), text.substring(dash + 1));
    }

    private static IpRange parseRange(String firstText, String lastText) throws InvalidTextException {
        IpAddress first = parseEnd("starts", firstText);
        IpAddress last = parseEnd("ends", lastText);
        if (first.family() != last.family()) {
            throw new InvalidTextException(
                    MIXED_FAMILIES,
                    "is a range from "
                            + first.family()
                            + " to "
                            + last.family()
                            + "; both ends must be in the same IP family, so use one entry for each family");
        }
        if (first.compareTo(last) > 0) {
            throw new InvalidTextException(
                    RANGE_REVERSED, "starts after its end; did you mean " + last + "-" + first + "?");
        }
        return new IpRange(first, last);
    }

    private static IpAddress parseEnd(String verb, String text) throws InvalidTextException {
        String end = Whitespace.trim(text);
        Optional<IpAddress> address = IpAddress.tryParse(end);
        if (address.isEmpty()) {
            throw new InvalidTextException(
                    BAD_RANGE,
                    verb
                            + " with \""
                            + end
                            + "\", which is not an IP address; use a range such as 192.0.2.10-192.0.2.20");
        }
        return address.get();
    }

    private static IpRange parseCidr(String text) throws InvalidTextException {
        int slash = text.indexOf('/');
        if (slash < 0) {
            throw notCidr(IpAddress.tryParse(text));
        }
        Optional<IpAddress> base = IpAddress.tryParse(text.substring(0, slash));
        if (base.isEmpty()) {
            throw notCidr(Optional.empty());
        }
        // An IPv4-mapped address is IPv4 (behaviour 1.1), and its prefix length counts the 96 bits before it.
        boolean v6Text = text.indexOf(':') >= 0;
        int prefixLength = parsePrefixLength(text, slash + 1, v6Text ? V6_BITS : V4_BITS);
        int mappedBits = v6Text && base.get().isV4() ? V4_IN_V6_PREFIX : 0;
        Cidr block = prefixLength < mappedBits ? null : Cidr.containing(base.get(), prefixLength - mappedBits);
        if (block == null || block.last().family() != block.base().family()) {
            throw new InvalidTextException(
                    MIXED_FAMILIES,
                    "overlaps the IPv4-mapped addresses ::ffff:0:0/96; use IPv4 notation for IPv4 addresses");
        }
        return block.range();
    }

    private static int parsePrefixLength(String text, int start, int bits) throws InvalidTextException {
        int length = 0;
        for (int i = start; i < text.length(); i++) {
            int digit = text.charAt(i) - '0';
            if (digit < 0 || digit > 9 || length > bits) {
                throw badPrefixLength(bits);
            }
            length = length * 10 + digit;
        }
        if (start == text.length() || length > bits) {
            throw badPrefixLength(bits);
        }
        return length;
    }

    private static InvalidTextException badPrefixLength(int bits) {
        return new InvalidTextException(
                BAD_CIDR, "needs a prefix length from 0 to " + bits + " after the /; use a block such as 192.0.2.0/28");
    }

    private static InvalidTextException notCidr(Optional<IpAddress> single) {
        if (single.isPresent()) {
            return new InvalidTextException(BAD_CIDR, "has no prefix length; use " + toHostCidr(single.get()));
        }
        return new InvalidTextException(BAD_CIDR, "is neither a CIDR block nor a range; " + SYNTAX_HINT);
    }
}
