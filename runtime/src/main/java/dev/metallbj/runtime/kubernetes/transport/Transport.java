package dev.metallbj.runtime.kubernetes.transport;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import io.fabric8.kubernetes.client.utils.HttpClientUtils;
import java.net.URI;
import java.util.concurrent.Executor;

/**
 * Makes the HTTP client below one fabric8 client: a lean one for HTTPS straight to the API server, the JDK's for all else (a proxy, plain HTTP, an identity
 * provider). Both read responses on one thread, which runs until {@link #close}. Any thread.
 */
public final class Transport implements HttpClient.Factory, AutoCloseable {

    private final ConnectionLoop loop = new ConnectionLoop();

    /** The thread that reads responses. Its tasks must not wait for one. */
    public Executor reader() {
        return loop;
    }

    ConnectionLoop loop() {
        return loop;
    }

    @Override
    public HttpClient.Builder newBuilder(Config config) {
        URI server = URI.create(config.getMasterUrl());
        if ("https".equals(server.getScheme())
                && server.getHost() != null
                && System.getProperty("https.proxyHost") == null) {
            DirectClient.Settings direct = new DirectClient.Settings(this, server);
            HttpClientUtils.applyCommonConfiguration(config, direct, this);
            if (direct.getProxyAddress() == null && direct.getTlsServerName() == null) {
                return direct;
            }
        }
        return HttpClient.Factory.super.newBuilder(config);
    }

    @Override
    public HttpClient.Builder newBuilder() {
        HttpClient.Factory jdk = new JdkHttpClientFactory() {
            @Override
            protected java.net.http.HttpClient.Builder createNewHttpClientBuilder() {
                return java.net.http.HttpClient.newBuilder().executor(loop);
            }

            // Comes last, after fabric8's own parameters of TLS.
            @Override
            protected void additionalConfig(java.net.http.HttpClient.Builder builder) {
                builder.sslParameters(TlsPreference.parameters());
            }
        };
        return jdk.newBuilder();
    }

    @Override
    public void close() {
        loop.close();
    }
}
