package io.pgbaton.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.ServerWebSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class KubernetesClientsTest {

    private static final String NO_PODS =
            """
            {"kind": "PodList", "apiVersion": "v1", "metadata": {"resourceVersion": "7"}, "items": []}\
            """;

    private static final String ADDED =
            """
            {"type": "ADDED", "object": {"kind": "Pod", "apiVersion": "v1",
             "metadata": {"name": "pg1", "namespace": "a", "resourceVersion": "8"}}}\
            """;

    private final Vertx vertx = Vertx.vertx();
    private final AtomicInteger listings = new AtomicInteger();
    private final List<String> watches = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    @Test
    void shouldResumeAWatchWhoseServerHasFallenSilent() {
        // Given
        int port =
                vertx.createHttpServer()
                        .requestHandler(this::list)
                        .webSocketHandler(this::watch)
                        .listen(0, "127.0.0.1")
                        .toCompletionStage()
                        .toCompletableFuture()
                        .join()
                        .actualPort();
        Config config = Config.empty();
        config.setMasterUrl("http://127.0.0.1:" + port + "/");

        // When
        try (KubernetesClient client =
                        KubernetesClients.create(vertx, new KubernetesSerialization(), config, 2);
                SharedIndexInformer<Pod> pods = start(client)) {

            // Then
            await().atMost(Duration.ofMinutes(1)).until(() -> pods.getStore().list().size() == 1);
        }
        assertThat(listings).hasValue(1);
        assertThat(watches)
                .allSatisfy(query ->
                        assertThat(query.split("&")).containsOnlyOnce("timeoutSeconds=30"));
    }

    /** The test's short read timeout can end the first requests of a JVM that is short of CPU. */
    private SharedIndexInformer<Pod> start(KubernetesClient client) {
        return await().atMost(Duration.ofMinutes(1))
                .ignoreExceptionsMatching(e ->
                        e instanceof KubernetesClientException || e instanceof HttpClosedException)
                .until(
                        () -> {
                            listings.set(0);
                            watches.clear();
                            return client.pods().inNamespace("a").inform();
                        },
                        SharedIndexInformer::hasSynced);
    }

    private void list(HttpServerRequest request) {
        listings.incrementAndGet();
        request.response().end(NO_PODS);
    }

    /** The first watch hangs, the second ends as at its timeout, and the third has an event. */
    private void watch(ServerWebSocket socket) {
        watches.add(socket.query());
        switch (watches.size()) {
            case 1 -> socket.pause();
            case 2 -> vertx.runOnContext(_ -> socket.close());
            default -> socket.writeTextMessage(ADDED);
        }
    }
}
