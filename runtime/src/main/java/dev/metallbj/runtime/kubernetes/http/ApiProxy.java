package dev.metallbj.runtime.kubernetes.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.metallbj.runtime.cli.StartupException;
import io.fabric8.kubernetes.client.http.HttpClient;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP proxy for the API server, selected as Go's client selects it. fabric8 has other rules, and throws on common
 * values. Immutable.
 */
public final class ApiProxy {

    private static final Logger LOG = LoggerFactory.getLogger(ApiProxy.class);

    /** {@link URI} would reject an underscore in the host, and an {@code @} in the password. */
    private static final Pattern URL =
            Pattern.compile("(?!.*%(?!\\p{XDigit}{2}))(?:(?<scheme>[A-Za-z][A-Za-z0-9+.-]*)://)?+"
                    + "(?:(?<user>[^/?#\\s]*)@)?"
                    + "(?<host>\\[[\\p{XDigit}:.]+]|[\\w.-]+)(?::(?<port>[0-9]{0,5}))?(?:[/?#].*)?");

    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;
    private static final int MAX_PORT = 65_535;

    private final InetSocketAddress address;
    private final Optional<String> authorization;

    private ApiProxy(InetSocketAddress address, Optional<String> authorization) {
        this.address = address;
        this.authorization = authorization;
    }

    /**
     * Selects the proxy from {@code HTTPS_PROXY}, {@code HTTP_PROXY} and {@code NO_PROXY}, or their lowercase forms.
     *
     * @return empty for a direct connection
     * @throws StartupException if the server needs a kind of proxy that is not supported
     */
    public static Optional<ApiProxy> fromEnvironment(Map<String, String> environment, URI server)
            throws StartupException {
        boolean secure = !"http".equalsIgnoreCase(server.getScheme());
        String variable = secure ? "HTTPS_PROXY" : "HTTP_PROXY";
        String url = read(environment, variable);
        String host = Objects.requireNonNullElse(server.getHost(), "").replaceAll("[\\[\\]]", "");
        int defaultPort = secure ? HTTPS_PORT : HTTP_PORT;
        int port = server.getPort() < 0 ? defaultPort : server.getPort();
        return url.isEmpty() || NoProxyList.exempts(read(environment, "NO_PROXY"), host, port)
                ? Optional.empty()
                : parse(variable, url);
    }

    private static String read(Map<String, String> environment, String name) {
        String value = environment.getOrDefault(name, "");
        return value.isEmpty() ? environment.getOrDefault(name.toLowerCase(Locale.ROOT), "") : value;
    }

    /**
     * Parses a proxy URL, in which the scheme and the port are optional. Messages omit any password.
     *
     * @param source the name of the setting, for messages
     * @return empty if the URL is malformed, which is logged
     * @throws StartupException if the scheme is not {@code http}
     */
    public static Optional<ApiProxy> parse(String source, String url) throws StartupException {
        String setting = source + "=" + url.replaceFirst("(?s)^(\\w+://)?.*@", "$1***@");
        Matcher parts = URL.matcher(url);
        if (!parts.matches() || port(parts) > MAX_PORT) {
            LOG.warn("{} is ignored because it is not a URL; use a value such as http://proxy.example:3128", setting);
            return Optional.empty();
        }
        if (!Objects.requireNonNullElse(parts.group("scheme"), "http").equalsIgnoreCase("http")) {
            throw new StartupException(setting + ": only http:// proxies are supported; use one, or connect directly"
                    + " by adding the API server's address to NO_PROXY");
        }
        // The JDK resolves the name for each connection, so DNS may be down at startup.
        return Optional.of(new ApiProxy(
                InetSocketAddress.createUnresolved(parts.group("host"), port(parts)),
                Optional.ofNullable(parts.group("user")).map(ApiProxy::basicAuthorization)));
    }

    private static int port(Matcher url) {
        String port = url.group("port");
        return port == null || port.isEmpty() ? HTTP_PORT : Integer.parseInt(port);
    }

    private static String basicAuthorization(String userInfo) {
        String credentials = userInfo.contains(":") ? userInfo : userInfo + ":";
        // Go sends escaped bytes as they are, even if they are not UTF-8. URLDecoder would read a plus sign as a space.
        String bytes = new String(credentials.replace("+", "%2B").getBytes(UTF_8), ISO_8859_1);
        return "Basic "
                + Base64.getEncoder()
                        .encodeToString(URLDecoder.decode(bytes, ISO_8859_1).getBytes(ISO_8859_1));
    }

    /** Makes a client use this proxy. */
    void configure(HttpClient.Builder client) {
        client.proxyType(HttpClient.ProxyType.HTTP).proxyAddress(address);
        authorization.ifPresent(header -> {
            // By default, the JDK omits Basic credentials from CONNECT requests. It reads this property only once.
            System.setProperty("jdk.http.auth.tunneling.disabledSchemes", "");
            client.proxyAuthorization(header);
        });
    }

    /** Returns the value of the {@code Proxy-Authorization} header. */
    Optional<String> authorization() {
        return authorization;
    }

    /** Returns the host and the port. */
    @Override
    public String toString() {
        return address.getHostString() + ":" + address.getPort();
    }
}
