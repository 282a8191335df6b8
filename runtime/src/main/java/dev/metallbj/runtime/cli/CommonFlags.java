package dev.metallbj.runtime.cli;

import dev.metallbj.config.IpAddress;
import dev.metallbj.runtime.log.LogLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The flags that the controller and the speaker share. */
public final class CommonFlags {

    public static final Flag<Integer> PORT =
            Flag.of("port", ValueType.port(), 7472, "TCP port of the metrics endpoint. 0 disables it.");
    public static final Flag<LogLevel> LOG_LEVEL = Flag.of(
            "log-level",
            ValueType.oneOf(LogLevel.class),
            LogLevel.INFO,
            "Minimum log level. The level all adds the libraries' debug log.");
    public static final Flag<String> LB_CLASS = Flag.of(
            "lb-class",
            ValueType.text("CLASS"),
            "",
            "Manage only Services with this spec.loadBalancerClass. If empty, manage only Services that"
                    + " have no class.");
    public static final Flag<String> NAMESPACE = Flag.of(
                    "namespace",
                    ValueType.text("NAMESPACE"),
                    "",
                    "Namespace of the pools and advertisements. Defaults to the namespace of the service" + " account.")
            .orElseFrom("METALLB_NAMESPACE");
    public static final Flag<String> POD_NAME = Flag.of(
                    "pod-name", ValueType.text("NAME"), "", "Name of the Pod that this component runs in.")
            .orElseFrom("METALLB_POD_NAME");
    public static final Flag<Integer> HEALTH_PROBE_PORT = Flag.of(
            "health-probe-port",
            ValueType.port(),
            17472,
            "TCP port of the /healthz and /readyz endpoints. 0 disables them.");
    public static final Flag<Optional<IpAddress>> HEALTH_PROBE_BIND_ADDRESS = Flag.of(
            "health-probe-bind-address",
            ValueType.address(),
            Optional.empty(),
            "IP address that the health endpoints listen on, such as 127.0.0.1 if the probes use that"
                    + " host. If empty, they listen on all addresses.");
    public static final Flag<TlsVersion> TLS_MIN_VERSION =
            Flag.of("tls-min-version", TlsVersion.TYPE, TlsVersion.TLS13, "Minimum TLS version of the HTTPS ports.");
    public static final Flag<List<String>> TLS_CIPHER_SUITES = Flag.of(
            "tls-cipher-suites",
            ValueType.list("NAMES"),
            List.of(),
            "IANA names of the TLS 1.2 cipher suites to allow. Ignored without --tls-min-version=VersionTLS12."
                    + " Suites that the JDK has disabled are skipped. If empty, the JDK defaults apply.");
    public static final Flag<List<String>> TLS_CURVE_PREFERENCES = Flag.of(
            "tls-curve-preferences",
            ValueType.list("NAMES"),
            List.of(),
            "Numeric IDs of the TLS key exchange groups, in order of preference: 29 (X25519), 23 (P-256),"
                    + " 24 (P-384), 25 (P-521).");
    public static final Flag<String> METRICS_CERT_DIR = Flag.of(
            "metrics-cert-dir",
            ValueType.text("DIR"),
            "",
            "Directory that contains tls.crt and tls.key. If set, metrics are served over HTTPS with this"
                    + " certificate.");
    public static final Flag<Boolean> METRICS_SECURE = Flag.of(
            "metrics-secure",
            ValueType.bool(),
            false,
            "Serve metrics over HTTPS. A self-signed certificate is used unless --metrics-cert-dir" + " contains one.");

    /** All shared flags, in the order in which {@code --help} lists them. */
    public static final List<Flag<?>> ALL = List.of(
            PORT,
            LOG_LEVEL,
            LB_CLASS,
            NAMESPACE,
            POD_NAME,
            HEALTH_PROBE_PORT,
            HEALTH_PROBE_BIND_ADDRESS,
            METRICS_SECURE,
            METRICS_CERT_DIR,
            TLS_MIN_VERSION,
            TLS_CIPHER_SUITES,
            TLS_CURVE_PREFERENCES);

    /** MetalLB's flags that have no effect here. */
    public static final List<IgnoredFlag> IGNORED = List.of(
            new IgnoredFlag("pprof-bind-address", false, "there is no Go profiler"),
            new IgnoredFlag("bgp-debounce-timeout", false, "route changes are sent immediately"),
            new IgnoredFlag("frrk8s-namespace", false, "the speaker implements BGP natively and does not use FRR"),
            new IgnoredFlag(
                    "frrk8s-secret-passthrough", true, "the speaker implements BGP natively and does not use FRR"),
            new IgnoredFlag("webhook-http2", true, "the webhook supports only HTTP/1.1"));

    /** The file in which Kubernetes provides the namespace of the Pod's service account. */
    public static final Path SERVICE_ACCOUNT_NAMESPACE =
            Path.of("/var/run/secrets/kubernetes.io/serviceaccount/namespace");

    private CommonFlags() {}

    /**
     * Returns the component's namespace from the flag, METALLB_NAMESPACE or the service account's file, in that order.
     *
     * @param file {@link #SERVICE_ACCOUNT_NAMESPACE}, except in tests
     * @throws UsageException if none of them has a value
     */
    public static String namespace(Arguments arguments, Path file) throws UsageException {
        String given = arguments.get(NAMESPACE);
        return given.isEmpty() ? fromServiceAccount(file) : given;
    }

    private static String fromServiceAccount(Path file) throws UsageException {
        try {
            String namespace = Files.readString(file).strip();
            if (!namespace.isEmpty()) {
                return namespace;
            }
        } catch (IOException e) {
            // Outside a cluster there is no such file, and the user must set the namespace.
        }
        throw new UsageException(
                "no namespace: set --namespace=NAME or METALLB_NAMESPACE (none found in " + file + ")");
    }
}
