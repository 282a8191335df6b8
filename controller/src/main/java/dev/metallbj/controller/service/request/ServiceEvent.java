package dev.metallbj.controller.service.request;

import dev.metallbj.text.EventReason;
import dev.metallbj.text.Truncation;

/**
 * An Event to emit on a Service.
 *
 * @param message truncated to 1,024 characters, the limit for Events
 */
public record ServiceEvent(Type type, EventReason reason, String message) {
    private static final int MAX_MESSAGE_LENGTH = 1024;

    public ServiceEvent {
        message = Truncation.escapeAndTruncate(message, MAX_MESSAGE_LENGTH);
    }

    /** The types of Kubernetes Events. */
    public enum Type {
        NORMAL("Normal"),
        WARNING("Warning");

        private final String text;

        Type(String text) {
            this.text = text;
        }

        /** Returns {@code Normal} or {@code Warning}. */
        @Override
        public String toString() {
            return text;
        }
    }

    public static ServiceEvent normal(EventReason reason, String message) {
        return new ServiceEvent(Type.NORMAL, reason, message);
    }

    public static ServiceEvent warning(EventReason reason, String message) {
        return new ServiceEvent(Type.WARNING, reason, message);
    }
}
