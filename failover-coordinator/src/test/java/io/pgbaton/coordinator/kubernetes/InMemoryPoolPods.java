package io.pgbaton.coordinator.kubernetes;

import io.pgbaton.coordinator.context.PoolPods;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Pool pods behind one Service, without an API server. */
final class InMemoryPoolPods implements PoolPods {

    final Map<String, PoolPod> pods = new TreeMap<>();
    boolean excluding;
    boolean apiServerDown;
    boolean wasEmpty;

    /** Returns the pods that the Service routes to. */
    List<String> endpoints() {
        return pods.entrySet().stream()
                .filter(pod -> pod.getValue().ready())
                .filter(pod -> !excluding || !pod.getValue().withdrawn())
                .map(Map.Entry::getKey)
                .toList();
    }

    @Override
    public Optional<PoolPod> pod(String pool) {
        return Optional.ofNullable(pods.get(pool));
    }

    @Override
    public void setWithdrawn(String pool, boolean withdrawn) throws IOException {
        request();
        PoolPod pod = Objects.requireNonNull(pods.get(pool));
        pods.put(pool, new PoolPod(pod.ready(), pod.service(), withdrawn));
        wasEmpty |= endpoints().isEmpty();
    }

    @Override
    public void excludeWithdrawn(String service, boolean exclude) throws IOException {
        request();
        excluding = exclude;
    }

    private void request() throws IOException {
        if (apiServerDown) {
            throw new IOException("connection refused");
        }
    }
}
