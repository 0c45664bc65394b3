package io.pgbaton.lab.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.lab.host.LabFailure;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Reports each scheduled pod of an {@link ApiServer} as ready, and each deleted one as stopped. */
final class SimulatedKubelets implements AutoCloseable {

    private final ApiServer api;
    private final Process watch;
    private final Thread thread;

    SimulatedKubelets(ApiServer api) throws IOException {
        this.api = api;
        this.watch =
                new ProcessBuilder(
                                api.kubectl("default")
                                        .command(
                                                "get",
                                                "pods",
                                                "--all-namespaces",
                                                "--watch",
                                                "--output-watch-events",
                                                "--output=json"))
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        this.thread = Thread.ofPlatform().name("kubelets").start(this::follow);
    }

    private void follow() {
        try (MappingIterator<JsonNode> events =
                Json.mapper().readerFor(JsonNode.class).readValues(watch.getInputStream())) {
            while (events.hasNextValue()) {
                JsonNode event = events.nextValue();
                if (!event.path("type").asText().equals("DELETED")) {
                    update(event.path("object"));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Each request names the pod's UID, because a StatefulSet may have replaced the pod since this
     * event.
     */
    private void update(JsonNode pod) {
        String namespace = pod.at("/metadata/namespace").asText();
        String name = pod.at("/metadata/name").asText();
        JsonNode uid = pod.at("/metadata/uid");
        Kubectl kubectl = api.kubectl(namespace);
        try {
            if (pod.at("/metadata/deletionGracePeriodSeconds").asInt() > 0) {
                String options =
                        "{\"gracePeriodSeconds\": 0, \"preconditions\": {\"uid\": %s}}"
                                .formatted(uid);
                kubectl.run(
                        "delete",
                        "--raw=/api/v1/namespaces/%s/pods/%s".formatted(namespace, name),
                        "--filename=" + api.write("deletion.json", options));
            } else if (pod.path("spec").has("nodeName")
                    && pod.at("/status/phase").asText().equals("Pending")) {
                kubectl.run(
                        "patch",
                        "pod",
                        name,
                        "--subresource=status",
                        "--patch=metadata: { uid: %s }\nstatus: { phase: Running, conditions: [{ type: Ready, status: 'True' }] }"
                                .formatted(uid));
            }
        } catch (LabFailure e) {
            if (!e.advice().matches("(?si).*(NotFound|uid).*")) {
                throw e;
            }
        }
    }

    @Override
    public void close() {
        watch.toHandle().destroy();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
