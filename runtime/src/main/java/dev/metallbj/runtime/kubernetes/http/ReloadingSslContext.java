package dev.metallbj.runtime.kubernetes.http;

import dev.metallbj.runtime.log.LogEvent;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import io.fabric8.kubernetes.client.utils.Utils;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A TLS context that follows changes to the CA file and to the client certificate's files. The kubelet updates the
 * service account's CA file in place when the cluster's CA is rotated. Thread-safe.
 *
 * <p>The files are compared before each new connection. A reload also discards the cached TLS sessions, so a server
 * cannot resume one that was verified against a CA that has been removed.
 */
final class ReloadingSslContext extends SSLContextSpi {

    private static final Logger LOG = LoggerFactory.getLogger(ReloadingSslContext.class);

    private final Config config;
    private final String host;
    private final KeyExchangeOffer offer;
    private final CertificateAddresses certificateAddresses;
    private final List<String> files;
    private List<ByteBuffer> contents;
    private SSLContext delegate;

    private ReloadingSslContext(
            Config config, String host, KeyExchangeOffer offer, CertificateAddresses certificateAddresses)
            throws GeneralSecurityException, IOException {
        this.config = config;
        this.host = host;
        this.offer = offer;
        this.certificateAddresses = certificateAddresses;
        this.files = Stream.of(config.getCaCertFile(), config.getClientCertFile(), config.getClientKeyFile())
                .filter(Utils::isNotNullOrEmpty)
                .toList();
        this.contents = readFiles();
        this.delegate = load();
    }

    /**
     * Creates a context for connections to one server.
     *
     * @param host the name or address that the server's certificate must have, whichever address is dialed
     * @throws KubernetesClientException if the files are invalid
     */
    static SSLContext create(
            Config config, String host, KeyExchangeOffer offer, CertificateAddresses certificateAddresses) {
        try {
            ReloadingSslContext spi = new ReloadingSslContext(config, host, offer, certificateAddresses);
            return new SSLContext(
                    spi, spi.current().getProvider(), spi.current().getProtocol()) {};
        } catch (GeneralSecurityException | IOException e) {
            throw KubernetesClientException.launderThrowable(e);
        }
    }

    private SSLContext load() throws GeneralSecurityException, IOException {
        return SSLUtils.sslContext(
                SSLUtils.keyManagers(config),
                ObservingTrustManager.wrap(SSLUtils.trustManagers(config), certificateAddresses::accepted));
    }

    /** A file that is missing or unreadable counts as empty. */
    private List<ByteBuffer> readFiles() {
        List<ByteBuffer> read = new ArrayList<>();
        for (String file : files) {
            try {
                read.add(ByteBuffer.wrap(Files.readAllBytes(Path.of(file))));
            } catch (IOException e) {
                read.add(ByteBuffer.allocate(0));
            }
        }
        return read;
    }

    private synchronized void reloadIfChanged() {
        List<ByteBuffer> read = readFiles();
        if (read.equals(contents)) {
            return;
        }
        contents = read;
        try {
            if (config.getCaCertData() == null && Utils.isNotNullOrEmpty(config.getCaCertFile())) {
                requireCertificate(read.getFirst().array());
            }
            delegate = load();
            LOG.atInfo()
                    .addKeyValue("event", LogEvent.API_CERTIFICATES_RELOADED)
                    .addKeyValue("files", files)
                    .log("reloaded the certificates for connections to the API server");
        } catch (GeneralSecurityException | IOException | RuntimeException e) {
            LOG.atWarn()
                    .addKeyValue("event", LogEvent.API_CERTIFICATES_INVALID)
                    .addKeyValue("files", files)
                    .addKeyValue("cause", e.toString())
                    .log("cannot reload the certificates for connections to the API server, so the previous ones"
                            + " stay in use; check that the files are readable and in PEM format");
        }
    }

    /** For a CA file without a certificate, fabric8 would create a context that trusts no server. */
    private static void requireCertificate(byte[] content) throws CertificateException {
        CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(content));
    }

    private synchronized SSLContext current() {
        return delegate;
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String dialedHost, int port) {
        reloadIfChanged();
        SSLEngine engine = current().createSSLEngine(host, port);
        offer.applyTo(engine);
        return engine;
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
        return current().createSSLEngine();
    }

    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {
        throw new UnsupportedOperationException("the context is initialized from the client's configuration");
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
        return current().getSocketFactory();
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
        return current().getServerSocketFactory();
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
        return current().getServerSessionContext();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
        return current().getClientSessionContext();
    }
}
