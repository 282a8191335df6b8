package dev.metallbj.runtime.kubernetes;

import dev.metallbj.runtime.kubernetes.transport.Transport;
import dev.metallbj.runtime.thread.WorkThreads;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;

/**
 * The two threads of one client, instead of two pools without a limit: one reads answers, one calls listeners. They must not be the same, because
 * a listener that makes a request waits for its answer.
 */
final class ClientThreads implements KubernetesClientBuilder.ExecutorSupplier {

    private final Transport transport = new Transport();
    private final ExecutorService callbacks = WorkThreads.lasting("kubernetes-callbacks");

    /** The thread that calls listeners. */
    @Override
    public Executor get() {
        return callbacks;
    }

    /** The thread that reads answers. */
    Executor reader() {
        return transport.reader();
    }

    /** Called when the client is closed. */
    @Override
    public void onClose(Executor executor) {
        callbacks.shutdownNow();
        transport.close();
    }

    /** Makes the HTTP client that reads answers on its thread. */
    Transport http() {
        return transport;
    }
}
