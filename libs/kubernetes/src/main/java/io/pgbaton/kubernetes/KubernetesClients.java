package io.pgbaton.kubernetes;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.client.vertx.VertxHttpClientBuilder;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URI;

/**
 * Creates Kubernetes clients whose watches notice a dead API server. A watch only receives, and the
 * library sends no pings, so it would wait for up to ten minutes. Here the server is asked to end
 * each watch after 30 s, and a connection that has been silent for 40 s is closed. The library then
 * resumes the watch at its last resource version.
 */
final class KubernetesClients {

    private static final int WATCH_SECONDS = 30;
    private static final int SILENT_SECONDS = 40;

    /** The first delay before a watch is resumed. Failures double it up to five times. */
    private static final int RESUME_MILLIS = 100;

    private KubernetesClients() {}

    /** Creates a client that uses the event loops of a Vert.x instance, without owning it. */
    static KubernetesClient create(
            Vertx vertx, KubernetesSerialization serialization, Config config) {
        return create(vertx, serialization, config, SILENT_SECONDS);
    }

    static KubernetesClient create(
            Vertx vertx, KubernetesSerialization serialization, Config config, int silentSeconds) {
        config.setWatchReconnectInterval(RESUME_MILLIS);
        return new KubernetesClientBuilder()
                .withKubernetesSerialization(serialization)
                .withConfig(config)
                .withHttpClientFactory(new Factory(withReadTimeout(vertx, silentSeconds)))
                .withHttpClientBuilderConsumer(
                        http -> http.addOrReplaceInterceptor("short-watches", new ShortWatches()))
                .build();
    }

    private record Factory(Vertx vertx) implements HttpClient.Factory {
        @Override
        public HttpClient.Builder newBuilder() {
            return new VertxHttpClientBuilder<>(this, vertx);
        }
    }

    private static final class ShortWatches implements Interceptor {
        @Override
        public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
            String uri = request.uri().toString();
            if (uri.matches(".*[?&]watch=true(&.*)?")) {
                String timeout = "timeoutSeconds=" + WATCH_SECONDS;
                String replaced = uri.replaceFirst("(?<=[?&])timeoutSeconds=\\d+", timeout);
                builder.uri(
                        URI.create(replaced.contains(timeout) ? replaced : uri + "&" + timeout));
            }
        }
    }

    /** The library has no way to set the options of the HTTP client that it creates. */
    private static Vertx withReadTimeout(Vertx vertx, int seconds) {
        return (Vertx)
                Proxy.newProxyInstance(
                        Vertx.class.getClassLoader(),
                        new Class<?>[] {Vertx.class},
                        (_, method, arguments) -> {
                            if (arguments != null
                                    && arguments[0] instanceof HttpClientOptions options) {
                                return vertx.createHttpClient(options.setReadIdleTimeout(seconds));
                            }
                            try {
                                return method.invoke(vertx, arguments);
                            } catch (InvocationTargetException e) {
                                throw e.getCause();
                            }
                        });
    }
}
