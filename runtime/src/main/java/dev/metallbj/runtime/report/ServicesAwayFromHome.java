package dev.metallbj.runtime.report;

import dev.metallbj.crd.ConfigurationState.ConditionStatus;
import java.util.Collection;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The condition with which a speaker asks the controller to make its node the home node of the Services that it has
 * been announcing for a while (behaviour 5.9). The condition is absent if there are none. Pure.
 */
public final class ServicesAwayFromHome {
    /** The condition's type in the speaker's ConfigurationState. Its status is always True. */
    public static final String TYPE = "servicesAwayFromHome";

    private static final String ANNOUNCED_HERE = "AnnouncedHere";

    /** Separates the namespace/name entries in the message. */
    public static final String SEPARATOR = ", ";

    /** The maximum length of a condition's message. */
    private static final int MAX_MESSAGE_LENGTH = 32_768;

    private ServicesAwayFromHome() {}

    /** Lists as many Services as fit, in sorted order. The rest are listed once these have been handled. */
    static Optional<DesiredCondition> of(Collection<String> services) {
        StringBuilder message = new StringBuilder();
        for (String service : new TreeSet<>(services)) {
            int length = message.isEmpty() ? 0 : SEPARATOR.length();
            if (message.length() + length + service.length() > MAX_MESSAGE_LENGTH) {
                break;
            }
            message.append(SEPARATOR, 0, length).append(service);
        }
        return message.isEmpty()
                ? Optional.empty()
                : Optional.of(new DesiredCondition(TYPE, ConditionStatus.TRUE, ANNOUNCED_HERE, message.toString()));
    }
}
