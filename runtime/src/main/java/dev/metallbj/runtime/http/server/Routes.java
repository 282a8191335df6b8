package dev.metallbj.runtime.http.server;

import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The paths and methods that a port serves.
 *
 * @param handlers returns the handler for a path, if there is one
 * @param methods the allowed methods, in the order of the {@code Allow} header
 * @param isSlow whether the handler of a path may wait for seconds. Such requests cannot occupy all handlers
 */
public record Routes(Function<String, Optional<HttpHandler>> handlers, List<String> methods, Predicate<String> isSlow) {

    /** @param handlers by exact path */
    public Routes(Map<String, HttpHandler> handlers, List<String> methods) {
        this(path -> Optional.ofNullable(handlers.get(path)), methods, _ -> false);
    }

    /** Handles a request. If the handler fails, the response stays unfinished, so that the client notices. */
    void handle(Exchange exchange) throws IOException {
        Optional<HttpHandler> handler = handlers.apply(exchange.path());
        if (handler.isEmpty()) {
            exchange.sendResponseHeaders(404, -1);
        } else if (!methods.contains(exchange.getRequestMethod())) {
            exchange.getResponseHeaders().set("Allow", String.join(", ", methods));
            exchange.sendResponseHeaders(405, -1);
        } else {
            handler.get().handle(exchange);
        }
        exchange.close();
    }
}
