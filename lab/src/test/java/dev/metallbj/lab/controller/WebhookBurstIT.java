package dev.metallbj.lab.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.controller.Controller;
import dev.metallbj.lab.Alone;
import dev.metallbj.lab.controller.RawApiClient.Response;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sends more parallel requests than the webhook serves at once. The API server opens a connection for each. */
@Alone
@Tag("api")
class WebhookBurstIT {

    private static final int REQUESTS = 200;

    /** The webhook rejects a pool in the wrong namespace without listing the others from the busy API server. */
    @Test
    void allInvalidPoolsAreRejected() throws Exception {
        List<Response> others = createPools("shop").stream()
                .filter(response -> response.code() != 422 || !response.body().contains(ControllerCluster.SYSTEM))
                .toList();
        assertEquals(List.of(), others);
    }

    /** The failure policy is Fail, so the API server stores a pool only after the webhook has allowed it. */
    @Test
    @Tag("slow")
    void allValidPoolsAreAccepted() throws Exception {
        List<Response> others = createPools(ControllerCluster.SYSTEM).stream()
                .filter(response -> !response.accepted())
                .toList();
        assertEquals(List.of(), others);
    }

    /** Creates pools with distinct addresses, all at once. */
    private static List<Response> createPools(String namespace) throws Exception {
        try (ControllerCluster cluster = ControllerCluster.start();
                RawApiClient requests = new RawApiClient(cluster.server());
                Controller controller = cluster.startController("--webhook-mode=enabled", "--webhook-port=0");
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            cluster.createNamespace("shop");
            WebhookRegistration registration = new WebhookRegistration(cluster.server());
            registration.create(controller.webhookPort());
            try {
                ControllerCluster.await(
                        "ready", () -> controller.health().readinessFailures().isEmpty());
                registration.awaitValidation();
                List<Callable<Response>> calls = IntStream.range(0, REQUESTS)
                        .mapToObj(i -> "metadata: {name: pool-" + i + "}\nspec: {addresses: [192.0.2." + i + "/32]}\n")
                        .<Callable<Response>>map(pool -> () -> requests.create(namespace, "IPAddressPool", pool))
                        .toList();
                return threads.invokeAll(calls).stream().map(Future::resultNow).toList();
            } finally {
                registration.remove();
            }
        }
    }
}
