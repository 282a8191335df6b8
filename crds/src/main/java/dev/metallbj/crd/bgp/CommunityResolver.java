package dev.metallbj.crd.bgp;

import dev.metallbj.config.bgp.CommunityValue;
import dev.metallbj.text.Whitespace;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Resolves the communities in an advertisement, using the names that {@link Community} objects define. */
final class CommunityResolver {
    private static final Pattern STANDARD = Pattern.compile("(\\d{1,18}):(\\d{1,18})");
    private static final Pattern LARGE = Pattern.compile("large:(\\d{1,18}):(\\d{1,18}):(\\d{1,18})");
    private static final String INVALID_COMMUNITY =
            "is not a valid community; use two numbers up to 65535, such as 64512:100, or large: followed"
                    + " by three numbers up to 4294967295, such as large:64512:1:2";

    // These are defined in RFC 1997, 3765, 7999 and 8326.
    private static final Map<String, CommunityValue> WELL_KNOWN = Map.of(
            "no-export", CommunityValue.standard(65535, 65281),
            "no-advertise", CommunityValue.standard(65535, 65282),
            "no-peer", CommunityValue.standard(65535, 65284),
            "blackhole", CommunityValue.standard(65535, 666),
            "graceful-shutdown", CommunityValue.GRACEFUL_SHUTDOWN);

    private record Definition(String object, Optional<CommunityValue> value) {}

    private final Map<String, Definition> defined = new HashMap<>();

    /**
     * Adds the names of a Community. The first definition of a name wins, and an invalid entry does not affect the
     * others.
     */
    void define(Community resource, FieldValidator fields) {
        List<Community.Alias> aliases = resource.getSpec().communities();
        for (int i = 0; i < aliases.size(); i++) {
            Community.Alias alias = aliases.get(i);
            String field = "spec.communities[" + i + "]";
            Optional<CommunityValue> value = parse(Whitespace.trim(alias.value()));
            if (value.isEmpty()) {
                fields.reject(field + ".value", alias.value(), INVALID_COMMUNITY);
            }
            Definition first =
                    defined.putIfAbsent(Whitespace.trim(alias.name()), new Definition(resource.describe(), value));
            if (first != null) {
                fields.reject(
                        field + ".name",
                        alias.name(),
                        "is already defined in " + first.object() + "; remove or rename one");
            }
        }
    }

    /**
     * Returns the community, or records a problem and returns empty. A defined name has priority over a well-known name
     * or a number.
     */
    Optional<CommunityValue> resolve(String field, String text, FieldValidator fields) {
        Definition definition = defined.get(text);
        if (definition != null) {
            if (definition.value().isEmpty()) {
                fields.unresolved(field, text, "has no valid value in " + definition.object() + "; correct it there");
            }
            return definition.value();
        }
        Optional<CommunityValue> value =
                Optional.ofNullable(WELL_KNOWN.get(text)).or(() -> parse(text));
        if (value.isEmpty() && text.contains(":")) {
            fields.reject(field, text, INVALID_COMMUNITY);
        } else if (value.isEmpty()) {
            fields.unresolved(
                    field,
                    text,
                    "is not defined by a Community in this namespace; define it, or use a value such as"
                            + " 64512:100");
        }
        return value;
    }

    private static Optional<CommunityValue> parse(String text) {
        boolean large = text.startsWith("large:");
        Matcher parts = (large ? LARGE : STANDARD).matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        long first = Long.parseLong(parts.group(1));
        long second = Long.parseLong(parts.group(2));
        long third = large ? Long.parseLong(parts.group(3)) : 0;
        boolean inRange = (first | second | third) <= (large ? FieldValidator.MAX_UINT32 : 0xffff);
        return inRange ? Optional.of(new CommunityValue(large, first, second, third)) : Optional.empty();
    }
}
