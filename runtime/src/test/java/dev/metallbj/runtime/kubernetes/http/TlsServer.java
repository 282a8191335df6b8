package dev.metallbj.runtime.kubernetes.http;

import dev.metallbj.runtime.tls.CertificateExtensions;
import dev.metallbj.runtime.tls.CertificateWriter;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import javax.security.auth.x500.X500Principal;

/** A TLS server on loopback that the test drives step by step. */
final class TlsServer implements AutoCloseable {

    private static final int TIMEOUT_MILLIS = 30_000;
    private static final Pattern LENGTH = Pattern.compile("Content-Length: (\\d+)");

    private final X509Certificate certificate;
    private final SSLServerSocket socket;
    private final List<Socket> accepted = new ArrayList<>();

    /** Listens on 127.0.0.1, with a self-signed certificate for that address. */
    TlsServer() throws IOException, GeneralSecurityException {
        this(InetAddress.ofLiteral("127.0.0.1"), 0, List.of());
    }

    /** Listens on a loopback address, with a self-signed certificate for that address and the given names. */
    TlsServer(InetAddress address, int port, List<String> names) throws IOException, GeneralSecurityException {
        KeyPair pair = CertificateWriter.newKey();
        X500Principal name = new X500Principal("CN=api");
        certificate = CertificateWriter.write(
                new CertificateWriter.Content(
                        name,
                        pair.getPublic(),
                        Instant.EPOCH,
                        Instant.now().plus(Duration.ofDays(1)),
                        List.of(CertificateExtensions.names(names, List.of(address)))),
                name,
                pair.getPrivate());
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("api", pair.getPrivate(), new char[0], new X509Certificate[] {certificate});
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        socket = (SSLServerSocket) context.getServerSocketFactory().createServerSocket(port, 10, address);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        // Like a server written in Go, follow the client's order of cipher suites.
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setUseCipherSuitesOrder(false);
        socket.setSSLParameters(parameters);
    }

    int port() {
        return socket.getLocalPort();
    }

    /** Returns the certificate in base64, as in a kubeconfig. */
    String authority() throws GeneralSecurityException {
        return Base64.getEncoder().encodeToString(certificate.getEncoded());
    }

    String authorityPem() throws GeneralSecurityException {
        return "-----BEGIN CERTIFICATE-----\n" + authority() + "\n-----END CERTIFICATE-----\n";
    }

    void allowOnly(String protocol, String group) {
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setProtocols(new String[] {protocol});
        parameters.setNamedGroups(new String[] {group});
        socket.setSSLParameters(parameters);
    }

    SSLSocket accept() throws IOException {
        Socket client = socket.accept();
        accepted.add(client);
        client.setSoTimeout(TIMEOUT_MILLIS);
        return (SSLSocket) client;
    }

    /** Returns the next request, with its headers and body. */
    static String read(Socket client) throws IOException {
        InputStream in = client.getInputStream();
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException(head.toString());
            }
            head.append((char) next);
        }
        Matcher length = LENGTH.matcher(head);
        return head
                + new String(
                        in.readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0), StandardCharsets.UTF_8);
    }

    /** Sends text in which {@code |} stands for a line ending. */
    static void write(Socket client, String text) throws IOException {
        client.getOutputStream().write(text.replace("|", "\r\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Responds to the next request with an ASCII body, and returns the request. */
    static String answer(Socket client, String body) throws IOException {
        String request = read(client);
        write(client, "HTTP/1.1 200 OK|Content-Length: " + body.length() + "||" + body);
        return request;
    }

    /**
     * Closes the connection without waiting for the client's close_notify, which the JDK does if a read timeout is set.
     */
    static void hangUp(Socket client) throws IOException {
        if (!client.isClosed()) {
            client.setSoTimeout(0);
            client.close();
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
        for (Socket client : accepted) {
            hangUp(client);
        }
    }
}
