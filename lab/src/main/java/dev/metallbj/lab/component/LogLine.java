package dev.metallbj.lab.component;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;

/**
 * One line of a component's output.
 *
 * @param nanoTime when it was read, from {@link System#nanoTime}
 * @param text the line without its terminator
 * @param json the parsed line, or a missing node if it is not a JSON object and so not from the component's logger
 */
public record LogLine(long nanoTime, String text, JsonNode json) {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    /** Parses a line that was just read. */
    public static LogLine parse(String text) {
        return new LogLine(System.nanoTime(), text, parseObject(text));
    }

    private static JsonNode parseObject(String text) {
        try {
            JsonNode json = MAPPER.readTree(text);
            return json.isObject() ? json : MissingNode.getInstance();
        } catch (JsonProcessingException e) {
            return MissingNode.getInstance();
        }
    }

    /** Returns a field as a string, which is empty if the field is missing. */
    public String field(String key) {
        return json.path(key).asText("");
    }

    /** Returns the field {@code msg}. */
    public String message() {
        return field("msg");
    }

    /** Returns the field {@code event}, such as {@code serviceAnnounced}, or an empty string. */
    public String event() {
        return field("event");
    }

    /** Returns whether the line reports that this gossip member is dead. */
    public boolean reportsDeathOf(String member) {
        return field("member").equals(member) && field("state").equals("dead");
    }

    public String level() {
        return field("level");
    }
}
