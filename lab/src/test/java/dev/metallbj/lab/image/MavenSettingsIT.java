package dev.metallbj.lab.image;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.linux.CommandException;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs Maven with the settings of the Dockerfile, against a server that records requests and demands a password. */
class MavenSettingsIT {
    private static final String USER_INFO = "me%40example:p%26%3Cw:d";
    private static final String CREDENTIALS =
            "Basic " + Base64.getEncoder().encodeToString("me@example:p&<w:d".getBytes(UTF_8));

    private final List<String> requestLines = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory;

    private ServerSocket server;
    private String address;

    @BeforeEach
    void startServer() throws IOException {
        server = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"));
        address = "localhost:" + server.getLocalPort();
        Thread.ofVirtual().start(this::serve);
    }

    @AfterEach
    void stopServer() throws IOException {
        server.close();
    }

    @Test
    void mavenUsesTheProxyAndItsPassword() throws IOException {
        runMaven("HTTPS_PROXY=http://" + USER_INFO + "@" + address + "/", "MAVEN_MIRROR=https://" + address + "/m");

        assertRequested("CONNECT " + address + " HTTP/1.1");
        assertRequested("Proxy-Authorization: " + CREDENTIALS);
    }

    @Test
    void mavenUsesAMirrorAndItsPasswordDirectlyIfNoProxyListsIt() throws IOException {
        runMaven(
                "http_proxy=" + address,
                "no_proxy=192.0.2.0/24, [::1],.example.com,localhost",
                "MAVEN_MIRROR=http://" + USER_INFO + "@" + address + "/m");

        assertRequested("GET /m/example/parent/1/parent-1.pom HTTP/1.1");
        assertRequested("Authorization: " + CREDENTIALS);
    }

    @ParameterizedTest
    @CsvSource({
        "https_proxy, socks5://me:secret@proxy.example:1080, socks5://***@proxy.example:1080",
        "HTTP_PROXY, me:secret@proxy.example:port, ***@proxy.example:port",
        "MAVEN_MIRROR, mirror.example/maven, mirror.example/maven"
    })
    void anInvalidUrlIsReportedWithoutItsPassword(String variable, String url, String shown) {
        // Passed on standard input, because the exception's message repeats the command line.
        String message = assertThrows(
                        CommandException.class,
                        () -> Commands.runWithInput(url, "sh", "-c", "env -i " + variable + "=$(cat) " + script()))
                .toString();

        assertTrue(message.contains(variable + "=" + shown + " is invalid: use http"), message);
        assertFalse(message.contains("secret"), message);
    }

    private static String script() {
        return ProjectFiles.get("image/maven-settings.sh").toString();
    }

    private void runMaven(String... environment) throws IOException {
        List<String> command = new ArrayList<>(List.of("env", "-i"));
        command.addAll(List.of(environment));
        command.add(script());
        Path settings =
                Files.writeString(directory.resolve("settings.xml"), Commands.run(command.toArray(String[]::new)));
        Path pom = Files.writeString(directory.resolve("pom.xml"), """
                <project>
                  <modelVersion>4.0.0</modelVersion>
                  <parent><groupId>example</groupId><artifactId>parent</artifactId><version>1</version></parent>
                  <artifactId>child</artifactId>
                </project>
                """);
        String repository = "-Dmaven.repo.local=" + directory.resolve("repository");
        assertThrows(
                CommandException.class,
                () -> Commands.run(
                        "mvn", "-B", "-s", settings.toString(), "-f", pom.toString(), repository, "validate"));
    }

    private void assertRequested(String line) {
        assertTrue(requestLines.contains(line), () -> line + " is not in " + requestLines);
    }

    private void serve() {
        while (!server.isClosed()) {
            try (Socket socket = server.accept()) {
                List<String> request = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))
                        .lines()
                        .takeWhile(line -> !line.isEmpty())
                        .toList();
                requestLines.addAll(request);
                String challenge = request.stream().anyMatch(line -> line.startsWith("CONNECT"))
                        ? "407 Denied\r\nProxy-Authenticate"
                        : "401 Denied\r\nWWW-Authenticate";
                String response = "HTTP/1.1 " + challenge + ": Basic realm=\"test\"\r\nConnection: close\r\n\r\n";
                socket.getOutputStream().write(response.getBytes(UTF_8));
            } catch (IOException e) {
                // The test has ended, or Maven has closed the connection.
            }
        }
    }
}
