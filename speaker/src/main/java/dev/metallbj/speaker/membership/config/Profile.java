package dev.metallbj.speaker.membership.config;

import dev.metallbj.memberlist.state.Parameters;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** The default values for the parameters that the file omits. */
enum Profile {
    FAST,
    LAN,
    WAN;

    /** Finds a profile by its case-insensitive name. */
    static Optional<Profile> named(String name) {
        return Arrays.stream(values())
                .filter(profile -> profile.name().equalsIgnoreCase(name))
                .findFirst();
    }

    /** Lists all profile names for an error message. */
    static String names() {
        return Arrays.stream(values()).map(Profile::toString).collect(Collectors.joining(", "));
    }

    Parameters parameters() {
        return switch (this) {
            case FAST -> Parameters.FAST;
            case LAN -> Parameters.LAN;
            case WAN -> Parameters.WAN;
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
