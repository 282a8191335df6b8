package dev.metallbj.runtime.kubernetes;

import dev.metallbj.runtime.thread.WorkThreads;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;

/**
 * Supplies one thread for a client's listeners, in place of fabric8's unbounded pool. It cannot be the thread that
 * reads responses, because a listener may send a request and wait for the response.
 */
final class CallbackThread implements KubernetesClientBuilder.ExecutorSupplier {

    private final ExecutorService thread = WorkThreads.lasting("kubernetes-callbacks");

    @Override
    public Executor get() {
        return thread;
    }

    @Override
    public void onClose(Executor executor) {
        thread.shutdownNow();
    }
}
