package dev.metallbj.runtime.kubernetes.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResponseParserTest {

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            GET  ~ HTTP/1.1 200 OK|content-LENGTH: 2||ab                                       ~ 200:ab kept
            GET  ~ HTTP/1.1 404|Content-Length:0||                                             ~ 404: kept
            GET  ~ HTTP/1.1 200 OK|Transfer-Encoding: Chunked||A;x=y|0123456789|1|a|0|T: v||   ~ 200:0123456789a kept
            GET  ~ HTTP/1.1 103 Hints|Content-Length: 9||HTTP/1.1 200 OK|Content-Length: 1||a  ~ 200:a kept
            GET  ~ HTTP/1.1 204 No Content||                                                   ~ 204: kept
            HEAD ~ HTTP/1.1 200 OK|Content-Length: 2||                                         ~ 200: kept
            GET  ~ HTTP/1.1 200 OK|Connection: Close|Content-Length: 1||a                      ~ 200:a closed
            GET  ~ HTTP/1.0 200 OK|Content-Length: 1||a                                        ~ 200:a closed
            GET  ~ HTTP/1.1 503 Busy||later                                                    ~ 503:later closed
            GET  ~ HTTP/1.1 200 OK|Content-Length: 1||aHTTP/1.1 200 OK||                       ~ 200:a closed
            """)
    void findsTheEndOfAResponse(String method, String text, String expected) {
        assertEquals(expected, Parsed.of(method, text, 1));
        assertEquals(expected, Parsed.of(method, text, 1_000));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            SSH-2.0-OpenSSH|                                               ~ no HTTP/1.1 status line: "SSH-2.0-OpenSSH"
            HTTP/1.1 200 OK|nothing||                                      ~ without a name: "nothing"
            HTTP/1.1 200 OK|Content-Length: -1||                           ~ a non-numeric Content-Length: "-1"
            HTTP/1.1 200 OK|Content-Length: 1|Content-Length: 2||ab        ~ a non-numeric Content-Length: "1,2"
            HTTP/1.1 200 OK|Transfer-Encoding: gzip||                      ~ other than chunked
            HTTP/1.1 200 OK|Transfer-Encoding: chunked||ffffffffffffffff|  ~ a non-numeric chunk size
            HTTP/1.1 200 OK|Transfer-Encoding: chunked||1|ab|0||           ~ longer than its size
            HTTP/1.1 200 OK|Transfer-Encoding: chunked||1|a|               ~ in the middle of a response
            HTTP/1.1 200 OK|Content-Length: 2||a                           ~ in the middle of a response
            """)
    void saysWhatIsWrong(String text, String expected) {
        String parsed = Parsed.of("GET", text, 7);
        assertTrue(parsed.contains(expected), parsed);
    }

    @Test
    void aHeadHasALimitAndAWatchHasNone() {
        int many = ResponseParser.HEAD_LIMIT;
        assertTrue(
                Parsed.of("GET", "HTTP/1.1 200 OK|" + "A: b|".repeat(many), 512).contains("more than 64 KiB"));
        assertEquals(
                "200:" + "a".repeat(many) + " kept",
                Parsed.of("GET", "HTTP/1.1 200 OK|Transfer-Encoding: chunked||" + "1|a|".repeat(many) + "0||", 512));
    }
}
