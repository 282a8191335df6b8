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
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A headless Chromium with one page. It runs in a network namespace and can reach nothing outside it. Not thread-safe.
 */
public final class Browser implements AutoCloseable {
    private static final String COMMAND = "chromium";
    private static final Pattern LISTENING =
            Pattern.compile("DevTools listening on ws://127\\.0\\.0\\.1:(\\d+)(/\\S+)");
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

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

    /** Returns the reason why the browser cannot run, with a suggested fix, or empty if it can. */
    public static Optional<String> missing() {
        return Commands.find(COMMAND).isPresent()
                ? Optional.empty()
                : Optional.of("the command " + COMMAND + " is missing; Debian: apt-get install chromium");
    }

    /**
     * Starts the browser with an empty profile. It is stopped at the end of the run at the latest.
     *
     * @throws IllegalStateException if it does not start within a minute
     */
    public static Browser start(Processes processes, Namespace namespace) {
        awaitStableAddresses(namespace);
        CompletableFuture<Matcher> listening = new CompletableFuture<>();
        Path profile = processes.run().directory().resolve("browser");
        List<String> argv = List.of(
                COMMAND,
                "--headless",
                "--no-sandbox", // Chromium's sandbox does not support root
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
            Matcher where = listening.get(START_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            int port = Integer.parseInt(where.group(1));
            Relay relay = Relay.start(namespace, new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return new Browser(process, relay, where.group(2));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException(
                    "the browser did not start; its output ends with:\n" + process.logTail(10), e);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start the relay to the browser", e);
        }
    }

    /** Chromium aborts all requests, even on loopback, when an IPv6 address completes duplicate address detection. */
    private static void awaitStableAddresses(Namespace namespace) {
        Supplier<String> tentative = () -> namespace.ip("address", "show", "tentative");
        Await.require(
                Duration.ofMillis(100),
                START_TIMEOUT,
                () -> tentative.get().isBlank(),
                () -> "these addresses are still tentative: " + tentative.get());
    }

    /** The viewport size in pixels, and the color scheme. */
    public record Screen(int width, int height, boolean isDark) {}

    /** Emulates a screen, with animations disabled. */
    public void show(Screen screen) {
        send(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", screen.width, "height", screen.height, "deviceScaleFactor", 1, "mobile", false));
        List<Map<String, String>> features = List.of(
                Map.of("name", "prefers-color-scheme", "value", screen.isDark ? "dark" : "light"),
                Map.of("name", "prefers-reduced-motion", "value", "reduce"));
        send("Emulation.setEmulatedMedia", Map.of("features", features));
    }

    /** Emulates a time zone, such as {@code Asia/Tokyo}. */
    public void setTimeZone(String zone) {
        send("Emulation.setTimezoneOverride", Map.of("timezoneId", zone));
    }

    /** Hides the page by minimizing its window, or shows it again. */
    public void setHidden(boolean isHidden) {
        JsonNode window = send("Browser.getWindowForTarget", Map.of()).get("windowId");
        Map<String, String> bounds = Map.of("windowState", isHidden ? "minimized" : "normal");
        send("Browser.setWindowBounds", Map.of("windowId", window, "bounds", bounds));
        await("document.hidden === " + isHidden, START_TIMEOUT);
    }

    /** Navigates to a URL, and returns once the response has started or the request has failed. */
    public void open(String url) {
        send("Page.navigate", Map.of("url", url));
    }

    /**
     * Evaluates a JavaScript expression in the page. If the result is a promise, waits for its value.
     *
     * @throws IllegalStateException if the expression throws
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
     * Waits until a JavaScript expression is true. An exception counts as false, because the page may still be loading.
     *
     * @throws IllegalStateException on timeout; the message includes the page's text
     */
    public void await(String expression, Duration limit) {
        String guarded = "(() => { try { return " + expression + " } catch { return false } })()";
        if (!Await.until(limit, () -> evaluate(guarded).asBoolean())) {
            throw new IllegalStateException(
                    "still false after " + limit.toMillis() + " ms: " + expression + "; the page shows:\n"
                            + evaluate("document.body.innerText").asText());
        }
    }

    /** Takes a screenshot of the viewport in WebP format. */
    public byte[] screenshot() {
        String data = send("Page.captureScreenshot", Map.of("format", "webp", "quality", 80))
                .get("data")
                .asText();
        return Base64.getDecoder().decode(data);
    }

    /** Presses the key of each character, as a user does. Unlike a script's event, that edits the focused field. */
    public void type(String text) {
        text.codePoints().mapToObj(Character::toString).forEach(key -> {
            send("Input.dispatchKeyEvent", Map.of("type", "keyDown", "key", key, "text", key));
            send("Input.dispatchKeyEvent", Map.of("type", "keyUp", "key", key));
        });
    }

    /** Presses a key that types no character, given its name and virtual key code, such as Escape and 27. */
    public void press(String key, int code) {
        for (String type : List.of("keyDown", "keyUp")) {
            send("Input.dispatchKeyEvent", Map.of("type", type, "key", key, "windowsVirtualKeyCode", code));
        }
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

    /** Stops the browser. Idempotent. */
    @Override
    public void close() {
        devTools.close();
        process.stop(Duration.ofSeconds(5));
        try {
            relay.close();
        } catch (IOException e) {
            // The relay's sockets are closed anyway.
        }
    }
}
