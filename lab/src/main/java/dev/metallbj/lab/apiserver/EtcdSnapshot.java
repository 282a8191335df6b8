package dev.metallbj.lab.apiserver;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.network.Relay;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The Kubernetes objects in a running etcd at one moment, which can be written back while the API server runs.
 *
 * <p>It uses etcd's JSON gateway, where keys and values are Base64. Writing to etcd directly bypasses finalizers and
 * namespace termination, which no controller would complete in the lab. The API server sees the changes as ordinary
 * watch events. Not thread-safe.
 */
final class EtcdSnapshot implements AutoCloseable {
    private static final Map<String, String> ALL_OBJECTS =
            Map.of("key", base64("/registry/"), "range_end", base64("/registry0"));

    /** The API server keeps renewing these itself. */
    private static final List<String> IGNORED_PREFIXES =
            List.of("/registry/masterleases/", "/registry/leases/kube-system/apiserver-");

    /** etcd's default for {@code --max-txn-ops}. */
    private static final int MAX_TRANSACTION_SIZE = 128;

    private static final int TIMEOUT_MILLIS = 30_000;

    private final ObjectMapper json = new ObjectMapper();
    private final Optional<Relay> relay;
    private final int port;
    private final Map<String, String> saved;

    /** Takes a snapshot of the etcd of an API server. */
    EtcdSnapshot(Endpoint endpoint) throws IOException {
        Optional<Namespace> namespace = endpoint.namespace();
        InetSocketAddress etcd = new InetSocketAddress(InetAddress.getLoopbackAddress(), endpoint.etcdPort());
        relay = namespace.isPresent() ? Optional.of(Relay.start(namespace.get(), etcd)) : Optional.empty();
        port = relay.map(Relay::port).orElse(endpoint.etcdPort());
        saved = read();
    }

    /** Deletes the objects that were created since the snapshot, and writes back those that changed. */
    void restore() throws IOException {
        Map<String, String> current = read();
        List<Map<String, ?>> operations = new ArrayList<>();
        for (String key : current.keySet()) {
            if (!saved.containsKey(key)) {
                operations.add(Map.of("request_delete_range", Map.of("key", key)));
            }
        }
        saved.forEach((key, value) -> {
            if (!value.equals(current.get(key))) {
                operations.add(Map.of("request_put", Map.of("key", key, "value", value)));
            }
        });
        for (int from = 0; from < operations.size(); from += MAX_TRANSACTION_SIZE) {
            int to = Math.min(operations.size(), from + MAX_TRANSACTION_SIZE);
            post("txn", Map.of("success", operations.subList(from, to)));
        }
    }

    /** Writes a key in the running etcd. The snapshot does not change. */
    void put(String key, String value) throws IOException {
        post("put", Map.of("key", base64(key), "value", base64(value)));
    }

    /** Deletes a key in the running etcd. The snapshot does not change. */
    void delete(String key) throws IOException {
        post("deleterange", Map.of("key", base64(key)));
    }

    private Map<String, String> read() throws IOException {
        Map<String, String> objects = new HashMap<>();
        for (JsonNode entry : post("range", ALL_OBJECTS).path("kvs")) {
            String key = entry.path("key").asText();
            String path = new String(Base64.getDecoder().decode(key), UTF_8);
            if (IGNORED_PREFIXES.stream().noneMatch(path::startsWith)) {
                objects.put(key, entry.path("value").asText());
            }
        }
        return objects;
    }

    private JsonNode post(String method, Object request) throws IOException {
        URI uri = URI.create("http://127.0.0.1:" + port + "/v3/kv/" + method);
        HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        try {
            connection.setReadTimeout(TIMEOUT_MILLIS);
            connection.setDoOutput(true);
            try (OutputStream body = connection.getOutputStream()) {
                body.write(json.writeValueAsBytes(request));
            }
            try (InputStream body = connection.getInputStream()) {
                return json.readTree(body);
            }
        } finally {
            connection.disconnect();
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    @Override
    public void close() throws IOException {
        if (relay.isPresent()) {
            relay.get().close();
        }
    }
}
