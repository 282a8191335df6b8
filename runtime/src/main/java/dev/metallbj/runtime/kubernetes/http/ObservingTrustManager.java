package dev.metallbj.runtime.kubernetes.http;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Reports each server certificate that another trust manager accepts for an {@link SSLEngine}, and makes no decision
 * itself. fabric8 does not expose the TLS session of a response. Thread-safe.
 */
final class ObservingTrustManager extends X509ExtendedTrustManager {
    private final X509ExtendedTrustManager delegate;
    private final Consumer<X509Certificate> observer;

    private ObservingTrustManager(X509ExtendedTrustManager delegate, Consumer<X509Certificate> observer) {
        this.delegate = delegate;
        this.observer = observer;
    }

    /** Wraps the managers that verify the host name themselves. Wrapping any other would disable the JDK's check. */
    static TrustManager[] wrap(TrustManager[] managers, Consumer<X509Certificate> observer) {
        return Arrays.stream(managers)
                .map(manager -> manager instanceof X509ExtendedTrustManager extended
                        ? new ObservingTrustManager(extended, observer)
                        : manager)
                .toArray(TrustManager[]::new);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        delegate.checkServerTrusted(chain, authType, engine);
        observer.accept(chain[0]);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        delegate.checkServerTrusted(chain, authType, socket);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        delegate.checkServerTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        delegate.checkClientTrusted(chain, authType, engine);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        delegate.checkClientTrusted(chain, authType, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        delegate.checkClientTrusted(chain, authType);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return delegate.getAcceptedIssuers();
    }
}
