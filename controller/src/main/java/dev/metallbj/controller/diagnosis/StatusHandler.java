package dev.metallbj.controller.diagnosis;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.metallbj.controller.diagnosis.render.ListCommands;
import dev.metallbj.controller.diagnosis.render.Overview;
import dev.metallbj.controller.diagnosis.render.RequestException;
import dev.metallbj.controller.diagnosis.render.Response;
import dev.metallbj.controller.diagnosis.render.TextPrinter;
import dev.metallbj.text.ControlCharacters;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Serves the status page's files, its {@code /overview} and the plugin's commands, for GET and HEAD. Any thread. */
public final class StatusHandler {
    /** Any other host name may be a DNS rebinding attack from a web page in the user's browser. */
    private static final Pattern LOCAL_HOST = Pattern.compile("(?i)(localhost|127\\.0\\.0\\.1|\\[::1])(:[0-9]{1,5})?");

    private static final Pattern FILE = Pattern.compile("/[a-z]+\\.(html|css|js|svg|md)");
    private static final Map<String, String> CONTENT_TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "svg", "image/svg+xml");
    private static final String CONTENT_SECURITY_POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
                    + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
    private static final String JSON = "application/json";
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final Set<String> FORMATS = Set.of("", "wide", "json", "yaml", "name", "plan");

    private interface Body {
        void write(OutputStream out) throws IOException;
    }

    private interface Action {
        void run(HttpExchange exchange, Query query) throws IOException, RequestException, InterruptedException;
    }

    private final StatusSource source;
    private final CommandRouter commands;

    public StatusHandler(StatusSource source) {
        this.source = source;
        this.commands = new CommandRouter(source);
    }

    /** Returns the handler for a path, if there is one. */
    public Optional<HttpHandler> at(String path) {
        return action(path).map(action -> exchange -> handle(exchange, action));
    }

    /** Returns whether the path is that of a plugin command, which may wait for a grace period. */
    public boolean isSlow(String path) {
        return !path.equals("/story") && commands.find(path).isPresent();
    }

    private Optional<Action> action(String path) {
        if (path.equals("/overview")) {
            return Optional.of((exchange, query) -> {
                Overview overview = source.overview(query.get("after"));
                send(exchange, 200, JSON, out -> DataFormat.writeJson(overview, out));
            });
        }
        return commands.find(path)
                .<Action>map(command -> (exchange, query) ->
                        respond(exchange, query, command, path.equals("/story") ? "json" : query.get("format")))
                .or(() -> file(path.equals("/") ? "/index.html" : path));
    }

    private static void handle(HttpExchange exchange, Action action) throws IOException {
        Headers headers = exchange.getResponseHeaders();
        headers.set("Content-Security-Policy", CONTENT_SECURITY_POLICY);
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("Cross-Origin-Resource-Policy", "same-origin");
        headers.set("Referrer-Policy", "no-referrer");
        headers.set("Cache-Control", "no-store");
        String host = exchange.getRequestHeaders().getFirst("Host");
        if (host == null || !LOCAL_HOST.matcher(host).matches()) {
            sendText(exchange, 403, "open this page as http://localhost:PORT; other host names are rejected");
            return;
        }
        Query query = new Query(Map.of());
        try {
            query = Query.parse(exchange.getRequestURI().getRawQuery());
            action.run(exchange, query);
        } catch (RequestException e) {
            String message = ControlCharacters.escape(String.valueOf(e.getMessage()));
            if (query.is("exit", "true")) {
                sendText(exchange, 200, e.exitCode() + "\nerror: " + message);
            } else {
                sendText(exchange, e.httpStatus(), message);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void respond(HttpExchange exchange, Query query, CommandRouter.Command command, String format)
            throws IOException, RequestException, InterruptedException {
        if (!FORMATS.contains(format)) {
            throw RequestException.malformed("unknown format \"" + format + "\"; use wide, name, json or yaml");
        }
        Response response = format.equals("name") ? ListCommands.asNames(command.run(query)) : command.run(query);
        send(exchange, 200, format.equals("json") ? JSON : TEXT, out -> {
            // The plugin is a shell script, and reads its exit code from the first line.
            if (query.is("exit", "true")) {
                out.write((response.isFailure() ? "1\n" : "0\n").getBytes(StandardCharsets.UTF_8));
            }
            switch (format) {
                case "json" -> DataFormat.writeJson(response.data(), out);
                case "yaml" -> DataFormat.writeYaml(response.data(), out);
                default -> {
                    PrintWriter text = new PrintWriter(out, false, StandardCharsets.UTF_8);
                    Consumer<String> lines = line -> text.append(line).append('\n');
                    response.text()
                            .accept(new TextPrinter(
                                    query.is("colour", "true"),
                                    format.equals("wide"),
                                    !query.is("headers", "false"),
                                    lines));
                    text.flush();
                }
            }
        });
    }

    private static Optional<Action> file(String path) {
        if (!FILE.matcher(path).matches()) {
            return Optional.empty();
        }
        String type = CONTENT_TYPES.getOrDefault(path.substring(path.indexOf('.') + 1), TEXT);
        return Optional.ofNullable(StatusHandler.class.getResource("page" + path))
                .map(resource -> (exchange, _) -> send(exchange, 200, type, out -> {
                    try (InputStream content = resource.openStream()) {
                        content.transferTo(out);
                    }
                }));
    }

    private static void sendText(HttpExchange exchange, int status, String line) throws IOException {
        send(exchange, status, TEXT, out -> out.write((line + "\n").getBytes(StandardCharsets.UTF_8)));
    }

    /** Sends the body in chunks, because 10,000 Services take several megabytes. */
    private static void send(HttpExchange exchange, int status, String type, Body body) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type);
        boolean isHead = exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(status, isHead ? -1 : 0);
        if (!isHead) {
            OutputStream out = new BufferedOutputStream(exchange.getResponseBody());
            body.write(out);
            out.flush();
        }
    }
}
