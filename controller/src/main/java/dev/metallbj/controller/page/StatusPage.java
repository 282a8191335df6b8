package dev.metallbj.controller.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.metallbj.controller.answer.Answer;
import dev.metallbj.controller.answer.Answer.Exit;
import dev.metallbj.controller.answer.Block;
import dev.metallbj.controller.answer.WrongQuestion;
import dev.metallbj.controller.overview.Finding;
import dev.metallbj.controller.overview.Picture;
import dev.metallbj.controller.overview.row.Health;
import dev.metallbj.controller.overview.row.Move;
import dev.metallbj.controller.overview.row.NodeRow;
import dev.metallbj.controller.overview.row.PeerRow;
import dev.metallbj.controller.overview.row.PoolRow;
import dev.metallbj.controller.overview.row.ServiceRow;
import dev.metallbj.controller.overview.watch.LiveCluster;
import dev.metallbj.controller.page.Questions.Question;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** What the port answers: the page's files, {@code /overview} for the page, and questions. For GET and HEAD; any thread. */
public final class StatusPage {
    /** Names by which the user's own browser and the plugin reach the port. Another name may have been made to lead here by somebody's web page. */
    private static final Pattern LOCAL = Pattern.compile("(?i)(localhost|127\\.0\\.0\\.1|\\[::1])(:[0-9]{1,5})?");

    private static final Pattern FILE = Pattern.compile("/[a-z]+\\.(html|css|js|svg)");

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "svg", "image/svg+xml");

    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
            + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private static final String JSON = "application/json";
    private static final String TEXT = "text/plain; charset=utf-8";

    private final LiveCluster cluster;
    private final Questions questions;
    private final String version;
    private final String reopen;

    /**
     * Over a cluster.
     *
     * @param version of this controller
     * @param reopen the command that leads here
     */
    public StatusPage(LiveCluster cluster, String version, String reopen) {
        this.cluster = cluster;
        this.questions = new Questions(cluster);
        this.version = version;
        this.reopen = reopen;
    }

    /** What answers at this path; empty where nothing is. */
    public Optional<HttpHandler> at(String path) {
        return handler(path).map(handler -> exchange -> {
            secure(exchange.getResponseHeaders());
            String host = exchange.getRequestHeaders().getFirst("Host");
            if (host == null || !LOCAL.matcher(host).matches()) {
                send(exchange, 403, TEXT, "open this page as http://localhost:PORT: other host names are refused\n");
                return;
            }
            handler.handle(exchange);
        });
    }

    private Optional<HttpHandler> handler(String path) {
        if (path.equals("/overview")) {
            return Optional.of(this::overview);
        }
        Question question = questions.all.get(path);
        if (question != null) {
            return Optional.of(exchange -> answer(exchange, question, path.equals("/story")));
        }
        return file(path.equals("/") ? "/index.html" : path);
    }

    private static void secure(Headers headers) {
        headers.set("Content-Security-Policy", POLICY);
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("Cross-Origin-Resource-Policy", "same-origin");
        headers.set("Referrer-Policy", "no-referrer");
        headers.set("Cache-Control", "no-store");
    }

    private static Optional<HttpHandler> file(String path) {
        if (!FILE.matcher(path).matches() || StatusPage.class.getResource(path.substring(1)) == null) {
            return Optional.empty();
        }
        return Optional.of(exchange -> {
            try (InputStream file = StatusPage.class.getResourceAsStream(path.substring(1))) {
                byte[] content = file == null ? new byte[0] : file.readAllBytes();
                send(exchange, 200, TYPES.getOrDefault(path.substring(path.indexOf('.') + 1), TEXT), content);
            }
        });
    }

    /** As the page reads it. */
    private record Change(
            String revision,
            boolean whole,
            Instant time,
            String version,
            String reopen,
            Health health,
            List<NodeRow> nodes,
            List<PoolRow> pools,
            List<PeerRow> peers,
            List<ServiceRow> services,
            List<Finding> findings,
            List<Move> moves,
            Picture.Gone gone) {}

    private void overview(HttpExchange exchange) throws IOException {
        try {
            Picture picture = cluster.since(
                    Query.parse(exchange.getRequestURI().getRawQuery()).get("after"));
            Instant now = InstantSource.system().instant().truncatedTo(ChronoUnit.MILLIS);
            write(
                    exchange,
                    JSON,
                    out -> Json.write(
                            new Change(
                                    picture.revision(),
                                    picture.isWhole(),
                                    now,
                                    version,
                                    reopen,
                                    picture.health(),
                                    picture.nodes(),
                                    picture.pools(),
                                    picture.peers(),
                                    picture.services(),
                                    picture.findings(),
                                    picture.moves(),
                                    picture.gone()),
                            out));
        } catch (WrongQuestion wrong) {
            send(exchange, 400, TEXT, wrong.line() + "\n");
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private void answer(HttpExchange exchange, Question question, boolean isForPage) throws IOException {
        Query query = new Query(Map.of());
        try {
            query = Query.parse(exchange.getRequestURI().getRawQuery());
            Answer answer = question.answer(query);
            boolean isJson = isForPage || query.get("format").equals("json");
            boolean hasColour = query.isTrue("colour");
            String exit = query.isTrue("exit") ? answer.exit().code() + "\n" : "";
            write(exchange, isJson ? JSON : TEXT, out -> {
                out.write(exit.getBytes(UTF_8));
                if (isJson) {
                    Json.write(answer.data(), out);
                } else {
                    out.write(Block.print(answer.text(), hasColour).getBytes(UTF_8));
                }
            });
        } catch (WrongQuestion wrong) {
            if (query.isTrue("exit")) {
                send(exchange, 200, TEXT, Exit.MISASKED.code() + "\n" + wrong.line() + "\n");
            } else {
                send(exchange, wrong.isUnknown() ? 404 : 400, TEXT, wrong.line() + "\n");
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    /** Writes a body piece by piece. */
    private interface Body {
        void write(OutputStream out) throws IOException;
    }

    /** In chunks: ten thousand Services are some megabytes, which are never held at once. */
    private static void write(HttpExchange exchange, String type, Body body) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type);
        boolean isHead = exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(200, isHead ? -1 : 0);
        if (!isHead) {
            OutputStream out = new BufferedOutputStream(exchange.getResponseBody(), 8 << 10);
            body.write(out);
            out.flush();
        }
    }

    private static void send(HttpExchange exchange, int status, String type, String text) throws IOException {
        send(exchange, status, type, text.getBytes(UTF_8));
    }

    private static void send(HttpExchange exchange, int status, String type, byte[] body) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type);
        boolean isHead = exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(status, isHead ? -1 : body.length);
        if (!isHead) {
            exchange.getResponseBody().write(body);
        }
    }
}
