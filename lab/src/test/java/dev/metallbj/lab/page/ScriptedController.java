package dev.metallbj.lab.page;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.metallbj.controller.diagnosis.StatusHandler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Serves the real page with JSON that a test edits, through a connection that the test can break. Any thread. */
final class ScriptedController {
    static final String OVERVIEW = "/overview";
    static final String DETAILS = "/story";

    private static final ObjectMapper JSON = new ObjectMapper();

    private final StatusHandler files = new StatusHandler(new LargeOverview(1, 0, 0));
    private final Map<String, Integer> requests = new ConcurrentHashMap<>();

    // Guarded by this.
    private Set<String> hanging = Set.of();
    private Set<String> failing = Set.of();
    private int releases;
    private int lastWait = -1;
    private int revision;
    private final ObjectNode overview = parse("""
            {"time": "2026-01-01T10:00:00Z", "reopen": "kubectl port-forward deployment/metallb-controller 7480",
             "health": {"level": "ok", "headline": "6 of 6 IPs announced"}, "installation": {}, "checks": [],
             "nodes": [], "pools": [], "peers": [], "services": [], "findings": [], "notes": [], "moves": [],
             "incomplete": [],
             "gone": {"services": [], "nodes": [], "pools": [], "peers": [], "findings": [], "notes": [],
                      "moves": []}}""");
    private final ObjectNode details = parse("""
            {"level": "ok", "title": "The Service is announced.", "facts": [], "rules": [], "others": [], "events": [],
             "moves": [], "problems": [], "notes": []}""");

    static ObjectNode parse(String json) {
        try {
            return (ObjectNode) JSON.readTree(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Adds an announced Service, and returns its row for use within {@link #editOverview}. */
    synchronized ObjectNode addService(String name, String... addresses) {
        ObjectNode row = parse("""
                {"level": "ok", "status": "Announced", "pool": "home", "node": "node-a", "text": "", "routedBy": [],
                 "peers": [], "problems": [], "notes": [], "created": "2026-01-01T09:00:00Z"}""");
        row.put("name", name).set("addresses", JSON.valueToTree(List.of(addresses)));
        editOverview(all -> all.withArray("services").add(row));
        return row;
    }

    synchronized void editOverview(Consumer<ObjectNode> edit) {
        edit.accept(overview);
        revision++;
    }

    /** Changes every details view, but not the overview's revision. */
    synchronized void editDetails(Consumer<ObjectNode> edit) {
        edit.accept(details);
    }

    /** Responds to the waiting requests, and makes later requests for exactly these paths wait. */
    synchronized void hang(String... paths) {
        hanging = Set.of(paths);
        releases++;
        notifyAll();
    }

    synchronized boolean hasWaitingRequest() {
        return lastWait == releases;
    }

    /** Closes the connection in the middle of each response for exactly these paths. */
    synchronized void fail(String... paths) {
        failing = Set.of(paths);
    }

    int requests(String path) {
        return requests.getOrDefault(path, 0);
    }

    Optional<HttpHandler> at(String path) {
        return path.equals(OVERVIEW) || path.equals(DETAILS)
                ? Optional.of(exchange -> respond(path, exchange))
                : files.at(path);
    }

    private synchronized void respond(String path, HttpExchange exchange) throws IOException {
        requests.merge(path, 1, Integer::sum);
        int arrival = releases;
        try {
            while (hanging.contains(path) && releases == arrival) {
                lastWait = arrival;
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        boolean isCurrent =
                ("after=" + revision).equals(exchange.getRequestURI().getQuery());
        overview.put("revision", Integer.toString(revision)).put("whole", !isCurrent);
        byte[] body = JSON.writeValueAsBytes(path.equals(OVERVIEW) ? overview : details);
        exchange.sendResponseHeaders(200, body.length);
        if (failing.contains(path)) {
            exchange.getResponseBody().flush();
            throw new IOException("the port forward has ended");
        }
        exchange.getResponseBody().write(body);
    }
}
