package io.pgbaton.lab.kubernetes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.LabFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/** Runs kubectl in a namespace. */
record Kubectl(String program, String kubeconfig, String namespace) {

    static final Duration WAIT_TIMEOUT = Duration.ofMinutes(10);
    static final String TIMEOUT = "--timeout=" + WAIT_TIMEOUT.toSeconds() + "s";

    /** The poll interval. It is long because each kubectl call takes CPU time from the cluster. */
    private static final Duration POLL = Duration.ofMillis(500);

    /** The attributes of a pod that the tests need. */
    record Pod(String name, String node, String address, boolean ready) {}

    /** Uses the cluster that PGBATON_TEST_KUBECONFIG names. */
    Kubectl(String namespace) {
        this(
                System.getenv().getOrDefault("PGBATON_TEST_KUBECTL", "kubectl"),
                System.getenv().getOrDefault("PGBATON_TEST_KUBECONFIG", ""),
                namespace);
    }

    /** Waits for a condition. A command that fails counts as "not yet". */
    static void await(String what, BooleanSupplier condition) {
        AtomicReference<String> error = new AtomicReference<>("");
        Await.until(
                () -> what + error.get(),
                WAIT_TIMEOUT,
                POLL,
                () -> {
                    try {
                        error.set("");
                        return condition.getAsBoolean();
                    } catch (LabFailure e) {
                        error.set(" (" + e.what() + ": " + e.advice() + ")");
                        return false;
                    }
                });
    }

    /** Runs kubectl with the given arguments, and returns its output. */
    String run(String... command) {
        return Commands.run(command(command).toArray(String[]::new));
    }

    /** Returns the command line for these arguments. */
    List<String> command(String... command) {
        List<String> all =
                new ArrayList<>(
                        List.of(program, "--kubeconfig=" + kubeconfig, "--namespace=" + namespace));
        all.addAll(List.of(command));
        return all;
    }

    /** Returns the objects of a kind that match a label selector. */
    List<JsonNode> list(String kind, String selector) {
        try {
            return Json.mapper()
                    .readTree(run("get", kind, "--selector=" + selector, "--output=json"))
                    .path("items")
                    .valueStream()
                    .toList();
        } catch (JsonProcessingException e) {
            throw new LabFailure("kubectl did not print JSON", e.getOriginalMessage(), e);
        }
    }

    /** Returns the pods that match a label selector, without those that are being deleted. */
    List<Pod> pods(String selector) {
        return list("pods", selector).stream()
                .filter(pod -> !pod.path("metadata").has("deletionTimestamp"))
                .map(pod ->
                        new Pod(
                                pod.at("/metadata/name").asText(),
                                pod.at("/spec/nodeName").asText(),
                                pod.at("/status/podIP").asText(),
                                pod.at("/status/conditions")
                                        .valueStream()
                                        .anyMatch(Kubectl::isReady)))
                .toList();
    }

    private static boolean isReady(JsonNode condition) {
        return condition.path("type").asText().equals("Ready")
                && condition.path("status").asText().equals("True");
    }

    /** Returns the names of the pods that a Service routes new connections to. */
    List<String> endpoints(String service) {
        return list("endpointslices", "kubernetes.io/service-name=" + service).stream()
                .flatMap(slice -> slice.path("endpoints").valueStream())
                .filter(endpoint -> endpoint.at("/conditions/ready").asBoolean())
                .map(endpoint -> endpoint.at("/targetRef/name").asText())
                .toList();
    }

    /** Applies a manifest. */
    void apply(String manifest) {
        try {
            Path file =
                    Files.writeString(
                            Files.createTempFile(Path.of("target"), namespace, ".yaml"), manifest);
            run("apply", "--filename=" + file);
            Files.delete(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for the rollout of each Deployment and StatefulSet. */
    void awaitRollouts() {
        run("get", "deploy,statefulset", "--output=name").lines().forEach(this::awaitRollout);
    }

    void awaitRollout(String set) {
        run("rollout", "status", set, TIMEOUT);
    }
}
