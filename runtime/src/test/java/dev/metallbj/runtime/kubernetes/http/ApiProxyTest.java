package dev.metallbj.runtime.kubernetes.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.runtime.cli.StartupException;
import java.net.URI;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the selection of a proxy. The results in the NO_PROXY table are those of Go 1.26. */
class ApiProxyTest {

    private static final String DIRECT = "direct";
    private static final String PROXY = "proxy.example:3128";
    private static final String SERVER = "https://192.0.2.1";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                              | api.example.com      | false
            ''                              | localhost:6443       | true
            ''                              | 127.0.0.2            | true
            ''                              | [::1]                | true
            *                               | 192.0.2.1            | true
            other.example, *                | api.example.com      | true
            *.example.com                   | api.example.com      | true
            *.example.com                   | example.com          | false
            .example.com                    | example.com          | false
            example.com                     | example.com          | true
            example.com                     | api.example.com      | true
            example.com                     | myexample.com        | false
            EXAMPLE.com                     | api.Example.COM      | true
            example.com:443                 | api.example.com      | true
            example.com:443                 | api.example.com:6443 | false
            *.example.com,192.0.2.0/24      | 192.0.2.1            | true
            my_host, [::1],,:80 , 192.0.2.1 | 192.0.2.1:6443       | true
            192.0.2.1:6443                  | 192.0.2.1:6443       | true
            192.0.2.1:6443                  | 192.0.2.1            | false
            192.0.2.77/24                   | 192.0.2.1            | true
            192.0.2.128/25                  | 192.0.2.1            | false
            192.0.2.0/33                    | 192.0.2.1            | false
            192.0.2.*                       | 192.0.2.1            | false
            .1                              | 192.0.2.1            | false
            ::ffff:192.0.2.0/120            | 192.0.2.1            | true
            ::/0                            | 192.0.2.1            | false
            2001:db8::/64                   | [2001:db8::1]        | true
            2001:DB8:0::1                   | [2001:db8::1]:6443   | true
            [2001:db8::1]:443               | [2001:db8::1]        | true
            [2001:db8::1]                   | [2001:db8::1]        | false
            https://api.example.com         | api.example.com      | false
            """)
    void noProxyMeansWhatItMeansInGo(String list, String server, boolean exempt) throws StartupException {
        assertEquals(
                exempt ? DIRECT : PROXY, select(Map.of("HTTPS_PROXY", PROXY, "NO_PROXY", list), "https://" + server));
    }

    @ParameterizedTest
    @CsvSource({
        "http://proxy.example:3128/, proxy.example:3128",
        "HTTP://proxy.example, proxy.example:80",
        "proxy.example, proxy.example:80",
        "my_proxy:3128, my_proxy:3128",
        "http://[2001:db8::8]:3128, [2001:db8::8]:3128",
        "user:secret@192.0.2.8:3128, 192.0.2.8:3128",
        "http://proxy example:3128, direct",
        "http://proxy.example:70000, direct",
        "http://user:100%@proxy.example, direct",
    })
    void theSchemeAndPortAreOptionalAndAMalformedUrlIsIgnored(String url, String proxy) throws StartupException {
        assertEquals(proxy, select(Map.of("HTTPS_PROXY", url), SERVER));
    }

    @Test
    void theServersSchemeSelectsTheVariableAndUppercaseComesFirst() throws StartupException {
        assertEquals(DIRECT, select(Map.of("HTTP_PROXY", PROXY, "ALL_PROXY", PROXY), SERVER));
        assertEquals(PROXY, select(Map.of("http_proxy", PROXY), "http://192.0.2.1"));
        assertEquals(PROXY, select(Map.of("HTTPS_PROXY", PROXY, "https_proxy", "other.example"), SERVER));
        assertEquals(PROXY, select(Map.of("HTTPS_PROXY", "", "https_proxy", PROXY), SERVER));
        assertEquals(DIRECT, select(Map.of("HTTPS_PROXY", PROXY, "no_proxy", "*"), SERVER));
    }

    @Test
    void escapedBytesNeedNotBeUtf8() throws StartupException {
        assertEquals(
                Optional.of("Basic " + Base64.getEncoder().encodeToString(new byte[] {'u', ':', (byte) 0xE4})),
                ApiProxy.parse("test", "http://u:%E4@" + PROXY).flatMap(ApiProxy::authorization));
    }

    @ParameterizedTest
    @CsvSource({"user:p%40ss+%C3%A4, user:p@ss+ä", "user:p@ssä, user:p@ssä", "token, token:"})
    void credentialsArePercentDecoded(String userInfo, String credentials) throws StartupException {
        assertEquals(
                Optional.of("Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8))),
                ApiProxy.parse("test", "http://" + userInfo + "@" + PROXY).flatMap(ApiProxy::authorization));
    }

    @ParameterizedTest
    @ValueSource(strings = {"socks5", "https"})
    void anUnsupportedProxyIsAnErrorOnlyIfItIsNeeded(String scheme) throws StartupException {
        String url = scheme + "://user:secret@" + PROXY;
        assertEquals(DIRECT, select(Map.of("HTTPS_PROXY", url, "NO_PROXY", "192.0.2.1"), SERVER));
        String message =
                String.valueOf(assertThrows(StartupException.class, () -> select(Map.of("HTTPS_PROXY", url), SERVER))
                        .getMessage());
        assertTrue(message.startsWith("HTTPS_PROXY=" + scheme + "://***@" + PROXY + ": only http://"), message);
        assertFalse(message.contains("secret"), message);
    }

    private static String select(Map<String, String> environment, String server) throws StartupException {
        return ApiProxy.fromEnvironment(environment, URI.create(server))
                .map(ApiProxy::toString)
                .orElse(DIRECT);
    }
}
