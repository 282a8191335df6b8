package dev.metallbj.controller.service.request;

import dev.metallbj.text.Truncation;

/**
 * An Event to raise on the Service.
 *
 * @param type Normal or Warning
 * @param reason for example {@code IPAllocated}
 * @param message for people; cut at 1,024 characters, for which Events have room
 */
public record ServiceEvent(Type type, String reason, String message) {
    private static final int MAX_MESSAGE = 1024;

    public ServiceEvent {
        message = Truncation.escapeAndTruncate(message, MAX_MESSAGE);
    }

    /** The two types of Kubernetes events. */
    public enum Type {
        NORMAL("Normal"),
        WARNING("Warning");

        private final String text;

        Type(String text) {
            this.text = text;
        }

        /** {@code Normal} or {@code Warning}. */
        @Override
        public String toString() {
            return text;
        }
    }

    public static ServiceEvent normal(String reason, String message) {
        return new ServiceEvent(Type.NORMAL, reason, message);
    }

    public static ServiceEvent warning(String reason, String message) {
        return new ServiceEvent(Type.WARNING, reason, message);
    }
}
