package dev.metallbj.lab.browser;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.network.Relay;
import dev.metallbj.lab.process.Child;
import dev.metallbj.lab.process.Command;
import dev.metallbj.lab.process.Processes;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A headless Chromium with one page, in a network namespace: it reaches what is in there and nothing else. One thread. */
public final class Browser implements AutoCloseable {
    private static final String PROGRAM = "chromium";
    private static final Pattern LISTENING =
            Pattern.compile("DevTools listening on ws://127\\.0\\.0\\.1:(\\d+)(/\\S+)");
    private static final Duration START_LIMIT = Duration.ofSeconds(60);

    private final Child process;
    private final Relay relay;
    private final DevTools devTools;
    private final String page;

    private Browser(Child process, Relay relay, String path) {
        this.process = process;
        this.relay = relay;
        this.devTools = new DevTools(URI.create("ws://127.0.0.1:" + relay.port() + path));
        String target = devTools.send("", "Target.createTarget", Map.of("url", "about:blank"))
                .get("targetId")
                .asText();
        this.page = devTools.send("", "Target.attachToTarget", Map.of("targetId", target, "flatten", true))
                .get("sessionId")
                .asText();
    }

    /** Why there is no browser here, with what would help; empty if there is one. */
    public static Optional<String> missing() {
        return Commands.find(PROGRAM).isPresent()
                ? Optional.empty()
                : Optional.of("program " + PROGRAM + " is missing; Debian: apt-get install chromium");
    }

    /**
     * Starts it with an empty profile; ends with the run at the latest.
     *
     * @throws IllegalStateException if it does not start within a minute
     */
    public static Browser start(Processes processes, Namespace namespace) {
        CompletableFuture<Matcher> listening = new CompletableFuture<>();
        Path profile = processes.run().folder().resolve("browser");
        List<String> argv = List.of(
                PROGRAM,
                "--headless",
                "--no-sandbox", // it is root
                "--disable-gpu",
                "--disable-dev-shm-usage",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--hide-scrollbars",
                "--user-data-dir=" + profile,
                "--remote-debugging-port=0");
        Child process =
                processes.start(Command.of("browser", argv).in(namespace).onLine(line -> {
                    Matcher matcher = LISTENING.matcher(line);
                    if (matcher.find()) {
                        listening.complete(matcher);
                    }
                }));
        try {
            Matcher where = listening.get(START_LIMIT.toSeconds(), TimeUnit.SECONDS);
            int port = Integer.parseInt(where.group(1));
            Relay relay = Relay.start(namespace, new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return new Browser(process, relay, where.group(2));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("no browser; its output ends with:\n" + process.logTail(10), e);
        } catch (IOException e) {
            throw new UncheckedIOException("no relay to the browser", e);
        }
    }

    /** What a page is shown on. */
    public record Screen(int width, int height, boolean isDark) {}

    /** From now on the page is shown so, without motion. */
    public void show(Screen screen) {
        send(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", screen.width, "height", screen.height, "deviceScaleFactor", 1, "mobile", false));
        List<Map<String, String>> features = List.of(
                Map.of("name", "prefers-color-scheme", "value", screen.isDark ? "dark" : "light"),
                Map.of("name", "prefers-reduced-motion", "value", "reduce"));
        send("Emulation.setEmulatedMedia", Map.of("features", features));
    }

    /** Goes to an address; returns when its answer has begun, or there is none. */
    public void open(String url) {
        send("Page.navigate", Map.of("url", url));
    }

    /**
     * The value of a JavaScript expression in the page; of a promise, what it becomes.
     *
     * @throws IllegalStateException if it throws
     */
    public JsonNode evaluate(String expression) {
        JsonNode result =
                send("Runtime.evaluate", Map.of("expression", expression, "awaitPromise", true, "returnByValue", true));
        if (result.has("exceptionDetails")) {
            throw new IllegalStateException(expression + " failed: " + result.get("exceptionDetails"));
        }
        return result.path("result").path("value");
    }

    /**
     * Waits until a JavaScript expression is true; one that throws is not, as on a page that is still to come.
     *
     * @throws IllegalStateException if it is not within {@code limit}; the message has the text of the page
     */
    public void await(String expression, Duration limit) {
        String asked = "(() => { try { return " + expression + " } catch { return false } })()";
        if (!Await.until(limit, () -> evaluate(asked).asBoolean())) {
            throw new IllegalStateException("not within " + limit.toMillis() + " ms: " + expression
                    + "; the page says:\n" + evaluate("document.body.innerText").asText());
        }
    }

    /** What is seen of the page, as WebP. */
    public byte[] picture() {
        String data = send("Page.captureScreenshot", Map.of("format", "webp", "quality", 80))
                .get("data")
                .asText();
        return Base64.getDecoder().decode(data);
    }

    /** Lets pages read and write the clipboard, which otherwise needs a focused window and a real click. */
    public void allowClipboard() {
        devTools.send(
                "",
                "Browser.grantPermissions",
                Map.of("permissions", List.of("clipboardReadWrite", "clipboardSanitizedWrite")));
        send("Emulation.setFocusEmulationEnabled", Map.of("enabled", true));
    }

    private JsonNode send(String method, Map<String, ?> parameters) {
        return devTools.send(page, method, parameters);
    }

    /** Ends it; may be repeated. */
    @Override
    public void close() {
        devTools.close();
        process.stop(Duration.ofSeconds(5));
        try {
            relay.close();
        } catch (IOException e) {
            // Its sockets are closed all the same.
        }
    }
}
