package dev.metallbj.controller.webhook;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves reviews at one path, on the webhook server's threads. A decision, including a denial, is HTTP 200 with a
 * review. Any other outcome is an HTTP error with a Status, to which the API server applies the webhook's {@code
 * failurePolicy}.
 *
 * @param path the exact URL path
 * @param purpose a phrase for error messages, such as "IPAddressPool is validated"
 */
public record ReviewHandler(String path, String purpose, Reviewer reviewer) implements HttpHandler {

    private static final Logger LOG = LoggerFactory.getLogger(ReviewHandler.class);

    /** Produces the response to a review. */
    @FunctionalInterface
    public interface Reviewer {
        /** Reads a JSON review and returns the JSON response. */
        byte[] review(InputStream body) throws IOException, BadRequestException, UnavailableException;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            try {
                checkHead(exchange);
                respond(exchange, 200, reviewer.review(exchange.getRequestBody()));
            } catch (BadRequestException e) {
                LOG.atDebug().addKeyValue("path", path).log(e.explanation());
                fail(exchange, e.code(), e.explanation());
            } catch (UnavailableException e) {
                LOG.atWarn().addKeyValue("path", path).log(e.explanation());
                fail(exchange, 500, e.explanation());
            } catch (RuntimeException e) {
                LOG.atError().addKeyValue("path", path).setCause(e).log("failed to review an object");
                fail(exchange, 500, "the controller failed to review the object; see its log");
            }
        }
    }

    private void checkHead(HttpExchange exchange) throws BadRequestException {
        if (!exchange.getRequestURI().getPath().equals(path)) {
            throw new BadRequestException(404, "unknown path; " + purpose + " at " + path);
        }
        if (!exchange.getRequestMethod().equals("POST")) {
            exchange.getResponseHeaders().set("Allow", "POST");
            throw new BadRequestException(405, exchange.getRequestMethod() + " is not supported here; use POST");
        }
        String type = exchange.getRequestHeaders().getFirst("Content-Type");
        if (!isJson(type)) {
            throw new BadRequestException(
                    415,
                    "Content-Type is " + (type == null ? "missing" : "\"" + type + "\"")
                            + "; must be application/json");
        }
        if (length(exchange.getRequestHeaders().getFirst("Content-Length")) > ReviewBody.LIMIT) {
            throw ReviewBody.tooLarge();
        }
    }

    private static boolean isJson(@Nullable String contentType) {
        if (contentType == null) {
            return false;
        }
        int parameters = contentType.indexOf(';');
        String type = parameters < 0 ? contentType : contentType.substring(0, parameters);
        return type.strip().toLowerCase(Locale.ROOT).equals("application/json");
    }

    /** The HTTP server has already checked that the header is a number. */
    private static long length(@Nullable String contentLength) {
        return contentLength == null ? 0 : Long.parseLong(contentLength.strip());
    }

    private static void fail(HttpExchange exchange, int code, String message) throws IOException {
        ReviewBody.drain(exchange.getRequestBody());
        respond(exchange, code, encodeFailure(code, message));
    }

    private static void respond(HttpExchange exchange, int code, byte[] body) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        boolean head = exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(code, head ? -1 : body.length);
        if (!head) {
            exchange.getResponseBody().write(body);
        }
    }

    /** Encodes an error with an HTTP status code. The API server shows the Status's message to the user. */
    private static byte[] encodeFailure(int code, String message) {
        return ReviewBody.encode(new Status("v1", "Status", "Failure", code, reason(code), message));
    }

    private static String reason(int code) {
        return switch (code) {
            case 404 -> "NotFound";
            case 405 -> "MethodNotAllowed";
            case 413 -> "RequestEntityTooLarge";
            case 415 -> "UnsupportedMediaType";
            case 500 -> "InternalError";
            default -> "BadRequest";
        };
    }

    private record Status(String apiVersion, String kind, String status, int code, String reason, String message) {}
}
