package dev.metallbj.controller.webhook;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Parses a request body as a stream, so that it is never in memory as a whole. A body may have {@link #LIMIT} bytes,
 * because etcd stores objects of up to 1.5 MiB and the review of an update contains two.
 */
public final class ReviewBody {
    /** The maximum size of a body, in bytes. */
    static final int LIMIT = 3 << 20;

    /** The rest of a rejected body is discarded, because a client that is still sending would miss the response. */
    static final int MAX_DRAINED_BYTES = 16 << 20;

    /** The mapper for all reviews. */
    public static final ObjectMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    /**
     * A parsed body.
     *
     * @param review null if the body is the JSON value null
     * @param truncated the specs that were too large to read, by the field of the request, such as {@code oldObject}
     * @param <R> the type of the review
     */
    public record Parsed<R>(@Nullable R review, Map<String, TruncatedSpec> truncated) {}

    private ReviewBody() {}

    /**
     * Parses the review in a body.
     *
     * @param body is read to its end if it is valid
     * @param wanted the expected content, for error messages
     * @throws BadRequestException if the body is too large, is not JSON, or has a value of the wrong type
     * @throws IOException if the client has disconnected
     */
    public static <R> Parsed<R> read(InputStream body, TypeReference<R> type, String wanted)
            throws BadRequestException, IOException {
        try (ReviewParser parser = new ReviewParser(JSON.createParser(new LimitedInputStream(body)))) {
            R review = JSON.readValue(parser, type);
            return new Parsed<>(review, parser.truncated());
        } catch (TooLargeException e) {
            throw tooLarge();
        } catch (MismatchedInputException e) {
            throw new BadRequestException(400, describe(e, wanted));
        } catch (JacksonException e) {
            if (exceedsParserLimits(e)) {
                throw new BadRequestException(
                        413,
                        "the body has more than " + ReviewParser.MAX_TOKENS
                                + " values, or is nested too deeply; make the object smaller");
            }
            throw new BadRequestException(
                    400, "the body is not valid JSON" + position(e.getLocation()) + "; expected " + wanted);
        }
    }

    /** Encodes the body of a response. */
    public static byte[] encode(Object value) {
        try {
            return JSON.writeValueAsString(value).getBytes(StandardCharsets.UTF_8);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot write " + value, e);
        }
    }

    static BadRequestException tooLarge() {
        return new BadRequestException(
                413,
                "the body exceeds "
                        + (LIMIT >> 20)
                        + " MiB, twice the size of the largest object that etcd stores; make the object smaller,"
                        + " for example by using ranges instead of single addresses");
    }

    /** Discards the rest of a rejected body, up to {@link #MAX_DRAINED_BYTES}. */
    static void drain(InputStream body) throws IOException {
        byte[] dropped = new byte[8 << 10];
        for (int total = 0; total < MAX_DRAINED_BYTES; ) {
            int count = body.read(dropped);
            if (count < 0) {
                return;
            }
            total += count;
        }
    }

    private static boolean exceedsParserLimits(Throwable problem) {
        return problem instanceof StreamConstraintsException
                || problem.getCause() != null && exceedsParserLimits(problem.getCause());
    }

    private static String describe(MismatchedInputException problem, String wanted) {
        String field = path(problem);
        if (field.isEmpty()) {
            return "the body is not a JSON object; expected " + wanted;
        }
        return field + " has the wrong type" + position(problem.getLocation()) + "; expected "
                + wanted(problem.getTargetType());
    }

    private static String wanted(@Nullable Class<?> type) {
        if (type == null) {
            return "the type in the API documentation";
        }
        if (CharSequence.class.isAssignableFrom(type)) {
            return "a string";
        }
        if (Number.class.isAssignableFrom(type) || type == int.class || type == long.class) {
            return "an integer";
        }
        if (type == Boolean.class || type == boolean.class) {
            return "true or false";
        }
        if (Collection.class.isAssignableFrom(type)) {
            return "a list";
        }
        return Map.class.isAssignableFrom(type) || type.isRecord() ? "an object" : "the type in the API documentation";
    }

    private static String path(JsonMappingException problem) {
        StringBuilder path = new StringBuilder();
        for (JsonMappingException.Reference step : problem.getPath()) {
            if (step.getFieldName() == null) {
                path.append('[').append(step.getIndex()).append(']');
            } else {
                path.append(path.isEmpty() ? "" : ".").append(step.getFieldName());
            }
        }
        return path.toString();
    }

    private static String position(@Nullable JsonLocation location) {
        return location == null ? "" : " (line " + location.getLineNr() + ", column " + location.getColumnNr() + ")";
    }

    private static final class TooLargeException extends IOException {
        private static final long serialVersionUID = 1;
    }

    /** Throws an exception after {@link #LIMIT} bytes. */
    private static final class LimitedInputStream extends FilterInputStream {
        private int left = LIMIT;

        LimitedInputStream(InputStream body) {
            super(body);
        }

        @Override
        public int read() throws IOException {
            return count(super.read(), 1);
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            int count = super.read(target, offset, length);
            return count(count, count);
        }

        @Override
        public void close() {
            // The stream stays open, so that the rest of the body can be drained after an error.
        }

        private int count(int result, int bytes) throws IOException {
            if (result >= 0) {
                left -= bytes;
                if (left < 0) {
                    throw new TooLargeException();
                }
            }
            return result;
        }
    }
}
